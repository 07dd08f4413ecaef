import{html as a}from"../vendor/ui.js";import{R as c,E as r,t,T as h,A as y,z as m,b,U as p,V as k}from"./app.js";import"../vendor/diff.js";import{c as f,r as u}from"./config-ko39qjgi.js";const w=10;function P({ns:s,mayWrite:o}){const d=c(e=>p(s,k,e),w,[s]),{answer:l,refresh:$}=d;if(!l?.keys.length)return a`<${r} ...${d} empty=${t("deleted.none")} />`;const i=({key:e,version:n})=>f(u(s,e,n-1,0,$));return a`<section class="panel scroll" id="deleted" tabindex="0" aria-label=${t("deleted.title")}>
    <table><thead><tr><th>${t("deleted.key")}</th><th>${t("deleted.when")}</th><th>${t("deleted.by")}</th><th>${t("deleted.why")}</th>
        <th><span class="unseen">${t("deleted.restore")}</span></th></tr></thead>
      <tbody>${l.keys.map(e=>a`<tr key=${e.key}><td class="long" title=${m(e.key)}><a href=${b("config",s,e.key)}><${h} name=${e.key} /></a></td>
        <td><${y} ms=${e.timeMs} /></td><td>${e.author}</td><td>${e.comment}</td>
        <td class="row-actions">${o&&a`<button type="button" class="plain" aria-label=${`${t("deleted.restore")} ${e.key}`} onClick=${()=>i(e)}>${t("deleted.restore")}</button>`}</td></tr>`)}</tbody></table>
  </section><${r} ...${d} />`}export{P as DeletedKeys};

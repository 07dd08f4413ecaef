import{html as s}from"../vendor/ui.js";import{R as c,E as r,t,T as h,A as y,z as m,b as p,U as b,V as f}from"./app.js";import"../vendor/diff.js";import{c as k,r as u}from"./config-oeedv96h.js";const w=10;function P({ns:a,mayWrite:o}){const d=c(e=>b(a,f,e),w,[a]),{answer:l,refresh:$}=d;if(!l?.keys.length)return s`<${r} ...${d} empty=${t("deleted.none")} />`;const i=({key:e,version:n})=>k(u(a,e,n-1,0,$));return s`<section class="panel scroll" id="deleted" tabindex="0" aria-label=${t("deleted.title")}>
    <table><thead><tr><th>${t("deleted.key")}</th><th>${t("deleted.when")}</th><th>${t("deleted.by")}</th><th>${t("deleted.why")}</th>
        <th><span class="unseen">${t("deleted.restore")}</span></th></tr></thead>
      <tbody>${l.keys.map(e=>s`<tr key=${e.key}><td class="long" title=${m(e.key)}><a href=${p("config",a,e.key)}><${h} name=${e.key} /></a></td>
        <td><${y} ms=${e.timeMs} /></td><td>${e.author}</td><td>${e.comment}</td>
        <td class="row-actions">${e.restorable===!1?s`<span class="quiet">${t("deleted.gone")}</span>`:o&&s`<button type="button" class="plain" aria-label=${`${t("deleted.restore")} ${e.key}`} onClick=${()=>i(e)}>${t("deleted.restore")}</button>`}</td></tr>`)}</tbody></table>
  </section><${r} ...${d} />`}export{P as DeletedKeys};

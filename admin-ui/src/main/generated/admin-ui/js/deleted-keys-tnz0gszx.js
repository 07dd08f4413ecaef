import{html as s}from"../vendor/ui.js";import{R as c,T as h,E as r,t,U as y,A as m,z as p,l as b,V as f}from"./app.js";import"../vendor/diff.js";import{c as k,r as u}from"./config-ihypgkso.js";const w=10;function P({ns:a,mayWrite:o}){const l=c(e=>h(a,f,e),w,[a]),{answer:d,refresh:$}=l;if(!d?.keys.length)return s`<${r} ...${l} empty=${t("deleted.none")} />`;const i=({key:e,version:n})=>k(u(a,e,n-1,0,$));return s`<section class="panel scroll" id="deleted" tabindex="0" aria-label=${t("deleted.title")}>
    <table><thead><tr><th>${t("deleted.key")}</th><th>${t("deleted.when")}</th><th>${t("deleted.by")}</th><th>${t("deleted.why")}</th>
        <th><span class="unseen">${t("deleted.restore")}</span></th></tr></thead>
      <tbody>${d.keys.map(e=>s`<tr key=${e.key}><td class="long" title=${p(e.key)}><a href=${b("config",a,e.key)}><${y} name=${e.key} /></a></td>
        <td><${m} ms=${e.timeMs} /></td><td>${e.author}</td><td>${e.comment}</td>
        <td class="row-actions">${e.restorable===!1?s`<span class="quiet">${t("deleted.gone")}</span>`:o&&s`<button type="button" class="plain" aria-label=${`${t("deleted.restore")} ${e.key}`} onClick=${()=>i(e)}>${t("deleted.restore")}</button>`}</td></tr>`)}</tbody></table>
  </section><${r} ...${l} />`}export{P as DeletedKeys};

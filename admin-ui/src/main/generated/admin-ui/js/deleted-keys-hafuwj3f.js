import{html as d}from"../vendor/ui.js";import{P as i,Q as $,t,R as c,A as h,x as y,b as m}from"./app.js";import{c as p,r as b}from"./config-mtkf4i23.js";const f=50,k=10;function u({ns:s,mayWrite:a}){const{answer:l,refresh:r}=i(()=>$(s,f),k,[s]);if(!l)return null;if(!l.keys.length)return d`<p class="empty">${t("deleted.none")}</p>`;const o=({key:e,version:n})=>p(b(s,e,n-1,0,r));return d`<section class="panel scroll" id="deleted" tabindex="0" aria-label=${t("deleted.title")}>
    <table><thead><tr><th>${t("deleted.key")}</th><th>${t("deleted.when")}</th><th>${t("deleted.by")}</th><th>${t("deleted.why")}</th>
        <th><span class="unseen">${t("deleted.restore")}</span></th></tr></thead>
      <tbody>${l.keys.map(e=>d`<tr key=${e.key}><td class="long" title=${y(e.key)}><a href=${m("config",s,e.key)}><${c} name=${e.key} /></a></td>
        <td><${h} ms=${e.timeMs} /></td><td>${e.author}</td><td>${e.comment}</td>
        <td class="row-actions">${a&&d`<button type="button" class="plain" aria-label=${`${t("deleted.restore")} ${e.key}`} onClick=${()=>o(e)}>${t("deleted.restore")}</button>`}</td></tr>`)}</tbody></table>
  </section>`}export{u as DeletedKeys};

import{html as l}from"../vendor/ui.js";import{c,cN as i,t,K as $,D as h,e as y,l as m}from"./app.js";import{c as p,b}from"./config-ls1fndgp.js";const f=50,k=10;function u({ns:s,mayWrite:a}){const{answer:d,refresh:r}=c(()=>i(s,f),k,[s]);if(!d)return null;if(!d.keys.length)return l`<p class="empty">${t("deleted.none")}</p>`;const o=({key:e,version:n})=>p(b(s,e,n-1,0,r));return l`<section class="panel scroll" id="deleted" tabindex="0" aria-label=${t("deleted.title")}>
    <table><thead><tr><th>${t("deleted.key")}</th><th>${t("deleted.when")}</th><th>${t("deleted.by")}</th><th>${t("deleted.why")}</th>
        <th><span class="unseen">${t("deleted.restore")}</span></th></tr></thead>
      <tbody>${d.keys.map(e=>l`<tr key=${e.key}><td class="long" title=${y(e.key)}><a href=${m("config",s,e.key)}><${$} name=${e.key} /></a></td>
        <td><${h} ms=${e.timeMs} /></td><td>${e.author}</td><td>${e.comment}</td>
        <td class="row-actions">${a&&l`<button type="button" class="plain" aria-label=${`${t("deleted.restore")} ${e.key}`} onClick=${()=>o(e)}>${t("deleted.restore")}</button>`}</td></tr>`)}</tbody></table>
  </section>`}export{u as DeletedKeys};

import{html as l}from"../vendor/ui.js";import{c as i,cy as $,t,ap as h,e as a,l as y}from"./app.js";import{c as p,b as m}from"./config-pby2zh8t.js";const b=50,f=10;function k({ns:s,mayWrite:r}){const{answer:d,refresh:o}=i(()=>$(s,b),f,[s]);if(!d)return null;if(!d.keys.length)return l`<p class="empty">${t("deleted.none")}</p>`;const n=({key:e,version:c})=>p(m(s,e,c-1,o));return l`<section class="panel scroll" id="deleted" tabindex="0" aria-label=${t("deleted.title")}>
    <table><thead><tr><th>${t("deleted.key")}</th><th>${t("deleted.when")}</th><th>${t("deleted.by")}</th><th>${t("deleted.why")}</th>
        <th><span class="unseen">${t("deleted.restore")}</span></th></tr></thead>
      <tbody>${d.keys.map(e=>l`<tr key=${e.key}><td class="long" title=${a(e.key)}><a href=${y("config",s,e.key)}>${a(e.key)}</a></td>
        <td><${h} ms=${e.timeMs} /></td><td>${e.author}</td><td>${e.comment}</td>
        <td class="row-actions">${r&&l`<button type="button" class="plain" aria-label=${`${t("deleted.restore")} ${e.key}`} onClick=${()=>n(e)}>${t("deleted.restore")}</button>`}</td></tr>`)}</tbody></table>
  </section>`}export{k as DeletedKeys};

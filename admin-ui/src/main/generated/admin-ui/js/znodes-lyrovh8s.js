import{html as n,useState as w,useEffect as D}from"../vendor/ui.js";import{x as R,t as a,C as j,ch as B,y as H,z as L,G as b,ao as O,Z as d,d9 as G,M as E,da as U,r as V,bY as Y,d8 as q,db as k,a8 as C,at as S,S as F,bw as T,l as x,cl as Z,bt as K,dc as M,E as _,cL as N,bR as z,dd as J,aa as Q,ac as X,de as ee}from"./app.js";import"../vendor/diff.js";const P="/config/",te="/locks/",ne="/elections/",se=/\/(?:_[cd]_|[0-9a-f]{32}__)[^/]*\d{9}$/;function ae(e){if(e.startsWith(P)){const[t,...s]=e.slice(P.length).split("/");return{kind:"key",name:[t,...s].join("/"),place:s.length?["config",t,s.join("/")]:["config",t]}}for(const t of[te,ne]){if(!e.startsWith(t))continue;const s=e.replace(se,"");return{kind:"lock",name:s.slice(t.length),place:["locks",s]}}return null}function oe({znode:{path:e,data:t,encoding:s="utf-8"}}){const[l,r]=R(e);if(t===null)return n`<p class="quiet">${a("tree.nodata")}</p>`;const i={value:t,encoding:s};if(!j(i))return n`<${B} name=${e} content=${i} />`;const[c]=H(e,[t]);return n`<pre class="value mono" tabindex="0">${L(l?t:c)}</pre>
    ${c!==t&&n`<p>${r}</p>`}`}function le({parent:e,onClose:t,onDone:s}){const l=r=>{r.preventDefault(),s(`${e==="/"?"":e}/${r.target.elements.name.value.trim()}`)};return n`<${b} small title=${a("tree.new")} onClose=${t}><form onSubmit=${l}>
    <label class="field"><span>${a("tree.name",{parent:e})}</span><input name="name" required autocomplete="off" /></label>
    <div class="actions"><button type="button" onClick=${t}>${a("cancel")}</button>
      <button class="primary" type="submit">${a("tree.new.go")}</button></div></form></${b}>`}function re({path:e,below:t,onClose:s,onDone:l}){const{submit:r,busy:i,error:c}=O(async o=>{const u=o.target.elements.to.value.trim(),{copied:h}=await G(e,u);return E(a("tree.copied",{n:d(h),to:u})),u},l);return n`<${b} small title=${a("tree.copy.title",{path:e})} onClose=${s}><form onSubmit=${r}>
    <p>${a("tree.copy.text",{n:d(t+1)})}</p>
    <label class="field"><span>${a("tree.copy.to")}</span><input name="to" required autocomplete="off" class="mono" pattern="/.*" defaultValue=${`${e}-copy`} /></label>
    ${c&&n`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions"><button type="button" onClick=${s}>${a("cancel")}</button>
      <button class="primary" type="submit" disabled=${i}>${a("tree.copy.go",{n:d(t+1)})}</button></div></form></${b}>`}function ce({path:e,stat:t,below:s,onClose:l,onDone:r}){const[i,c]=w(!1),[o]=w(t.version),{submit:u,busy:h,error:f}=O(async()=>{await U(e,o,i),E(a("tree.removed",{path:e}))},r);return n`<${b} small title=${a("tree.remove",{path:e})} onClose=${l}><form onSubmit=${u}>
    <p>${a("tree.remove.text")}</p>
    ${t.numChildren>0&&n`<label class="choice"><input type="checkbox" name="all" required checked=${i} onChange=${p=>c(p.target.checked)} />
      ${a("tree.remove.all",{n:d(s??t.numChildren)})}</label>`}
    ${f&&n`<div class="banner bad" role="alert">${f.message}</div>`}
    <div class="actions"><button type="button" onClick=${l}>${a("cancel")}</button>
      <button class="danger" type="submit" disabled=${h}>${a("access.remove")}</button></div></form></${b}>`}const ie=K(()=>import("./data-editor-ds5rqfbx.js").then(e=>e.DataEditor)),$e=(e,t)=>e==="/"?`/${t}`:`${e}/${t}`,v=e=>`${x("tree")}?path=${encodeURIComponent(e)}`;function W({path:e,name:t}){const s=q(t);return n`<a href=${v(e)} title=${s===t?void 0:ee(t)}>${L(s)}</a>`}function de({path:e}){const t=e.split("/").filter(Boolean);return n`<nav class="row mono crumbs" aria-label=${a("tree.path")}>
    <a href=${v("/")}>/</a>
    ${t.map((s,l)=>n`<${W} path=${`/${t.slice(0,l+1).join("/")}`} name=${s} />${l<t.length-1?n`<span class="quiet">/</span>`:""}`)}
  </nav>`}function ue({stat:e}){const t={czxid:z(e.czxid),mzxid:z(e.mzxid),pzxid:z(e.pzxid),ctime:e.ctime?N(e.ctime):"–",mtime:e.mtime?N(e.mtime):"–",version:e.version,cversion:e.cversion,aversion:e.aversion,ephemeralOwner:e.ephemeralOwner,dataLength:d(e.dataLength),numChildren:d(e.numChildren)};return n`<table class="stat"><tbody>${Object.entries(t).map(([s,l])=>n`<tr><th scope="row" class="mono quiet">${s}</th><td class="mono">${l}</td></tr>`)}</tbody></table>`}function me({path:e}){const t=ae(e);return t?n`<p class="banner plain">${a(`tree.${t.kind}`)} <a href=${x(...t.place)}>${t.name}</a></p>`:null}const pe=({acl:e})=>n`<section class="panel"><h2>ACL</h2><ul class="rules mono">${e.map(t=>n`<li>${t.scheme}:${t.id} ${t.perms}</li>`)}</ul></section>`,be=15,he=20;function ve({path:e}){const t=S("read","server").allowed,s=C(t?()=>J(e):null,be,[e,t]),l=Q(s.answer?.sessions??[],[e],he);return s.answer?n`<section class="panel" id="watches"><h2>${a("tree.watches")} <span class="quiet">${d(s.answer.sessions.length)}</span></h2>
    <ul class="rules mono">${l.rows.map(r=>n`<li><a href=${`${x("sessions")}?filter=${r}`}>${r}</a></li>`)}</ul><${X} ...${l} /></section>`:n`<${_} ...${s} optional />`}function fe({path:e,znode:t,seconds:s}){const{cursor:l,paging:r}=M([e]),i=C(l?()=>T(e,l):null,s,[e,l]),c=l?i:{answer:t};return n`<section class="panel" id="children"><h2>${a("tree.children")} <span class="quiet">${d(t.stat.numChildren)}</span></h2>
    <ul class="rules mono">${c.answer?.children.map(o=>n`<li><${W} path=${$e(e,o)} name=${o} /></li>`)}</ul>
    <${_} ...${c} ...${r(c.answer?.next)} /></section>`}const ye=3,ge=3600;function we(){const e=V.value.query.get("path")||"/";Y(q(e),a("nav.tree"));const t=k.value;D(()=>()=>{k.value=!1},[]);const s=t?ge:ye,{answer:l,error:r,refresh:i}=C(()=>T(e),s,[e,t]),c=r?.status===404,o=c?null:l,u=S("write",`path:${e}`).allowed,h=r?.status===403||o?.acl?.every($=>$.id!=="anyone"||$.perms!=="cdrwa"),f=S("administer","server").allowed&&(h||t),[p,A]=w(!1),[y,g]=w(null),I=({target:$})=>{!Z.guard||Z.guard()?A($.checked):$.checked=!0},m=()=>g(null);return D(()=>{!o&&y!=="new"&&m()},[!!o]),n`<div class="page">
    <div class="row"><h1 class="unseen">${a("nav.tree")}</h1><${de} path=${e} /><span class="spacer"></span>
      ${p&&n`<button type="button" id="new-znode" onClick=${()=>g("new")}>${a("tree.new")}</button>
        <button type="button" id="copy-znode" disabled=${e==="/"||o?.below===void 0} onClick=${()=>g("copy")}>${a("tree.copy")}</button>
        <button type="button" id="remove-znode" class="danger" disabled=${e==="/"||!o} onClick=${()=>g("remove")}>${a("key.delete")}</button>`}
      ${f&&n`<label class="choice"><input type="checkbox" id="override-acl" role="switch" checked=${t}
        onChange=${$=>{k.value=$.target.checked}} />${a("tree.override")}</label>`}
      ${u&&n`<label class="choice"><input type="checkbox" id="edit" role="switch" checked=${p} onChange=${I} />${a("tree.edit")}</label>`}</div>
    <${me} path=${e} />
    ${!o&&!(c&&p)&&(r?n`<p class="banner bad" role="alert">${r.message}</p>`:n`<${F} />`)}
    <div class="columns">
      <div class="part">
        ${p?n`<${ie} key=${e} path=${e} znode=${o} absent=${c} onSaved=${i} />`:o&&n`<section class="panel"><h2>${a("tree.data")}</h2><${oe} key=${e} znode=${o} /></section>`}
        ${o&&n`<${fe} path=${e} znode=${o} seconds=${s} />`}
      </div>
      ${o&&n`<div class="part">
        <details id="stat"><summary>Stat <span class="quiet">${a("key.version",{n:o.stat.version})} · ${a("key.size",{n:d(o.stat.dataLength)})}</span></summary>
          <div class="scroll" tabindex="0" role="group" aria-label="Stat"><${ue} stat=${o.stat} /></div></details>
        ${o.acl&&n`<${pe} acl=${o.acl} />`}
        <${ve} path=${e} />
      </div>`}</div>
    ${y==="new"&&n`<${le} parent=${e} onClose=${m} onDone=${$=>{m(),location.hash=v($)}} />`}
    ${y==="copy"&&o&&n`<${re} path=${e} below=${o.below} onClose=${m} onDone=${$=>{m(),location.hash=v($)}} />`}
    ${y==="remove"&&o&&n`<${ce} path=${e} stat=${o.stat} below=${o.below} onClose=${m}
      onDone=${()=>{m(),location.hash=v(e.slice(0,e.lastIndexOf("/"))||"/")}} />`}
  </div>`}export{we as ZnodesPage};

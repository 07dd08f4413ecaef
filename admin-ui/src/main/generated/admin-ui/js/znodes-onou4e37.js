import{html as t,useState as w,useEffect as D}from"../vendor/ui.js";import{x as j,t as a,C as R,ch as B,y as H,z as L,G as b,ap as O,Z as d,d9 as G,M as E,da as U,r as V,bZ as F,d8 as q,db as k,a8 as C,au as S,S as K,bx as Z,l as x,cl as T,bu as M,dc as Y,E as _,cL as N,bS as z,dd as J,aa as Q,ad as X,de as ee}from"./app.js";import"../vendor/diff.js";const P="/config/",ne="/locks/",te="/elections/",se=/\/(?:_[cd]_|[0-9a-f]{32}__)[^/]*\d{9}$/;function ae(e){if(e.startsWith(P)){const[n,...s]=e.slice(P.length).split("/");return{kind:"key",name:[n,...s].join("/"),place:s.length?["config",n,s.join("/")]:["config",n]}}for(const n of[ne,te]){if(!e.startsWith(n))continue;const s=e.replace(se,"");return{kind:"lock",name:s.slice(n.length),place:["locks",s]}}return null}function oe({znode:{path:e,data:n,encoding:s="utf-8"}}){const[l,r]=j(e);if(n===null)return t`<p class="quiet">${a("tree.nodata")}</p>`;const i={value:n,encoding:s};if(!R(i))return t`<${B} name=${e} content=${i} />`;const[c]=H(e,[n]);return t`<pre class="value mono" tabindex="0">${L(l?n:c)}</pre>
    ${c!==n&&t`<p>${r}</p>`}`}function le({parent:e,onClose:n,onDone:s}){const l=r=>{r.preventDefault(),s(`${e==="/"?"":e}/${r.target.elements.name.value.trim()}`)};return t`<${b} small title=${a("tree.new")} onClose=${n}><form onSubmit=${l}>
    <label class="field"><span>${a("tree.name",{parent:e})}</span><input name="name" required autocomplete="off" /></label>
    <div class="actions"><button type="button" onClick=${n}>${a("cancel")}</button>
      <button class="primary" type="submit">${a("tree.new.go")}</button></div></form></${b}>`}function re({path:e,below:n,onClose:s,onDone:l}){const{submit:r,busy:i,error:c}=O(async o=>{const u=o.target.elements.to.value.trim(),{copied:h}=await G(e,u);return E(a("tree.copied",{n:d(h),to:u})),u},l);return t`<${b} small title=${a("tree.copy.title",{path:e})} onClose=${s}><form onSubmit=${r}>
    <p>${a("tree.copy.text",{n:d(n+1)})}</p>
    <label class="field"><span>${a("tree.copy.to")}</span><input name="to" required autocomplete="off" class="mono" pattern="/.*" defaultValue=${`${e}-copy`} /></label>
    ${c&&t`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions"><button type="button" onClick=${s}>${a("cancel")}</button>
      <button class="primary" type="submit" disabled=${i}>${a("tree.copy.go",{n:d(n+1)})}</button></div></form></${b}>`}function ce({path:e,stat:n,below:s,onClose:l,onDone:r}){const[i,c]=w(!1),[o]=w(n.version),{submit:u,busy:h,error:f}=O(async()=>{await U(e,o,i),E(a("tree.removed",{path:e}))},r);return t`<${b} small title=${a("tree.remove",{path:e})} onClose=${l}><form onSubmit=${u}>
    <p>${a("tree.remove.text")}</p>
    ${n.numChildren>0&&t`<label class="choice"><input type="checkbox" name="all" required checked=${i} onChange=${p=>c(p.target.checked)} />
      ${a("tree.remove.all",{n:d(s??n.numChildren)})}</label>`}
    ${f&&t`<div class="banner bad" role="alert">${f.message}</div>`}
    <div class="actions"><button type="button" onClick=${l}>${a("cancel")}</button>
      <button class="danger" type="submit" disabled=${h}>${a("access.remove")}</button></div></form></${b}>`}const ie=M(()=>import("./data-editor-f1f7mzs2.js").then(e=>e.DataEditor)),$e=(e,n)=>e==="/"?`/${n}`:`${e}/${n}`,v=e=>`${x("tree")}?path=${encodeURIComponent(e)}`;function W({path:e,name:n}){const s=q(n);return t`<a href=${v(e)} title=${s===n?void 0:ee(n)}>${L(s)}</a>`}function de({path:e}){const n=e.split("/").filter(Boolean);return t`<nav class="row mono crumbs" aria-label=${a("tree.path")}>
    <a href=${v("/")}>/</a>
    ${n.map((s,l)=>t`<${W} path=${`/${n.slice(0,l+1).join("/")}`} name=${s} />${l<n.length-1?t`<span class="quiet">/</span>`:""}`)}
  </nav>`}function ue({stat:e}){const n={czxid:z(e.czxid),mzxid:z(e.mzxid),pzxid:z(e.pzxid),ctime:e.ctime?N(e.ctime):"–",mtime:e.mtime?N(e.mtime):"–",version:e.version,cversion:e.cversion,aversion:e.aversion,ephemeralOwner:e.ephemeralOwner,dataLength:d(e.dataLength),numChildren:d(e.numChildren)};return t`<table class="stat"><tbody>${Object.entries(n).map(([s,l])=>t`<tr><th scope="row" class="mono quiet">${s}</th><td class="mono">${l}</td></tr>`)}</tbody></table>`}function me({path:e}){const n=ae(e);return n?t`<p class="banner plain">${a(`tree.${n.kind}`)} <a href=${x(...n.place)}>${n.name}</a></p>`:null}const pe=({acl:e})=>t`<section class="panel"><h2>ACL</h2><ul class="rules mono">${e.map(n=>t`<li>${n.scheme}:${n.id} ${n.perms}</li>`)}</ul></section>`,be=15,he=20;function ve({path:e}){const n=S("read","server").allowed,s=C(n?()=>J(e):null,be,[e,n]),l=Q(s.answer?.sessions??[],[e],he);return s.answer?t`<section class="panel" id="watches"><h2>${a("tree.watches")} <span class="quiet">${d(s.answer.sessions.length)}</span></h2>
    <ul class="rules mono">${l.rows.map(r=>t`<li><a href=${`${x("sessions")}?filter=${r}`}>${r}</a></li>`)}</ul><${X} ...${l} /></section>`:t`<${_} ...${s} optional />`}function fe({path:e,znode:n,seconds:s}){const{cursor:l,paging:r}=Y([e]),i=C(l?()=>Z(e,l):null,s,[e,l]),c=l?i:{answer:n};return t`<section class="panel" id="children"><h2>${a("tree.children")} <span class="quiet">${d(n.stat.numChildren)}</span></h2>
    <ul class="rules mono">${c.answer?.children.map(o=>t`<li><${W} path=${$e(e,o)} name=${o} /></li>`)}</ul>
    <${_} ...${c} ...${r(c.answer?.next)} /></section>`}const ye=3,ge=3600;function we(){const e=V.value.query.get("path")||"/";F(q(e),a("nav.tree"));const n=k.value;D(()=>()=>{k.value=!1},[]);const s=n?ge:ye,{answer:l,error:r,refresh:i}=C(()=>Z(e),s,[e,n]),c=r?.status===404,o=c?null:l,u=S("write",`path:${e}`).allowed,h=r?.status===403||o?.acl?.every($=>$.id!=="anyone"||$.perms!=="cdrwa"),f=S("administer","server").allowed&&(h||n),[p,A]=w(!1),[y,g]=w(null),I=({target:$})=>{!T.guard||T.guard()?A($.checked):$.checked=!0},m=()=>g(null);return D(()=>{!o&&y!=="new"&&m()},[!!o]),t`<div class="page">
    <div class="row"><h1 class="unseen">${a("nav.tree")}</h1><${de} path=${e} /><span class="spacer"></span>
      ${p&&t`<button type="button" id="new-znode" onClick=${()=>g("new")}>${a("tree.new")}</button>
        <button type="button" id="copy-znode" disabled=${e==="/"||o?.below===void 0} onClick=${()=>g("copy")}>${a("tree.copy")}</button>
        <button type="button" id="remove-znode" class="danger" disabled=${e==="/"||!o} onClick=${()=>g("remove")}>${a("key.delete")}</button>`}
      ${f&&t`<label class="choice"><input type="checkbox" id="override-acl" role="switch" checked=${n}
        onChange=${$=>{k.value=$.target.checked}} />${a("tree.override")}</label>`}
      ${u&&t`<label class="choice"><input type="checkbox" id="edit" role="switch" checked=${p} onChange=${I} />${a("tree.edit")}</label>`}</div>
    <${me} path=${e} />
    ${!o&&!(c&&p)&&(r?t`<p class="banner bad" role="alert">${r.message}</p>`:t`<${K} />`)}
    <div class="columns">
      <div class="part">
        ${p?t`<${ie} key=${e} path=${e} znode=${o} absent=${c} onSaved=${i} />`:o&&t`<section class="panel"><h2>${a("tree.data")}</h2><${oe} key=${e} znode=${o} /></section>`}
        ${o&&t`<${fe} path=${e} znode=${o} seconds=${s} />`}
      </div>
      ${o&&t`<div class="part">
        <details id="stat"><summary>Stat <span class="quiet">${a("key.version",{n:o.stat.version})} · ${a("key.size",{n:d(o.stat.dataLength)})}</span></summary>
          <div class="scroll" tabindex="0" role="group" aria-label="Stat"><${ue} stat=${o.stat} /></div></details>
        ${o.acl&&t`<${pe} acl=${o.acl} />`}
        <${ve} path=${e} />
      </div>`}</div>
    ${y==="new"&&t`<${le} parent=${e} onClose=${m} onDone=${$=>{m(),location.hash=v($)}} />`}
    ${y==="copy"&&o&&t`<${re} path=${e} below=${o.below} onClose=${m} onDone=${$=>{m(),location.hash=v($)}} />`}
    ${y==="remove"&&o&&t`<${ce} path=${e} stat=${o.stat} below=${o.below} onClose=${m}
      onDone=${()=>{m(),location.hash=v(e.slice(0,e.lastIndexOf("/"))||"/")}} />`}
  </div>`}export{we as ZnodesPage};

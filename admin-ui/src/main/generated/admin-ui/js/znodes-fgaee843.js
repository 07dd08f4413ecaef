import{html as n,useState as g,useEffect as S}from"../vendor/ui.js";import{x as I,t as a,C as P,cg as W,y as R,z,G as b,ao as D,d9 as j,M as L,Z as $,da as B,r as G,bX as K,d8 as O,db as k,a8 as q,at as w,S as U,bw as V,b as C,ck as E,bt as F,dc as H,cK as Z,bR as x,dd as M}from"./app.js";import"../vendor/diff.js";const T="/config/",X="/locks/",Y="/elections/",J=/\/(?:_[cd]_|[0-9a-f]{32}__)[^/]*\d{9}$/;function Q(e){if(e.startsWith(T)){const[t,...o]=e.slice(T.length).split("/");return{kind:"key",name:[t,...o].join("/"),place:o.length?["config",t,o.join("/")]:["config",t]}}for(const t of[X,Y]){if(!e.startsWith(t))continue;const o=e.replace(J,"");return{kind:"lock",name:o.slice(t.length),place:["locks",o]}}return null}function ee({znode:{path:e,data:t,encoding:o="utf-8"}}){const[l,r]=I(e);if(t===null)return n`<p class="quiet">${a("tree.nodata")}</p>`;const c={value:t,encoding:o};if(!P(c))return n`<${W} name=${e} content=${c} />`;const[s]=R(e,[t]);return n`<pre class="value mono" tabindex="0">${z(l?t:s)}</pre>
    ${s!==t&&n`<p>${r}</p>`}`}function te({parent:e,onClose:t,onDone:o}){const l=r=>{r.preventDefault(),o(`${e==="/"?"":e}/${r.target.elements.name.value.trim()}`)};return n`<${b} small title=${a("tree.new")} onClose=${t}><form onSubmit=${l}>
    <label class="field"><span>${a("tree.name",{parent:e})}</span><input name="name" required autocomplete="off" /></label>
    <div class="actions"><button type="button" onClick=${t}>${a("cancel")}</button>
      <button class="primary" type="submit">${a("tree.new.go")}</button></div></form></${b}>`}function ne({path:e,below:t,onClose:o,onDone:l}){const{submit:r,busy:c,error:s}=D(async h=>{const d=h.target.elements.to.value.trim(),{copied:m}=await j(e,d);return L(a("tree.copied",{n:$(m),to:d})),d},l);return n`<${b} small title=${a("tree.copy.title",{path:e})} onClose=${o}><form onSubmit=${r}>
    <p>${a("tree.copy.text",{n:$(t+1)})}</p>
    <label class="field"><span>${a("tree.copy.to")}</span><input name="to" required autocomplete="off" class="mono" pattern="/.*" defaultValue=${`${e}-copy`} /></label>
    ${s&&n`<div class="banner bad" role="alert">${s.message}</div>`}
    <div class="actions"><button type="button" onClick=${o}>${a("cancel")}</button>
      <button class="primary" type="submit" disabled=${c}>${a("tree.copy.go",{n:$(t+1)})}</button></div></form></${b}>`}function se({path:e,stat:t,below:o,onClose:l,onDone:r}){const[c,s]=g(!1),{submit:h,busy:d,error:m}=D(async()=>{await B(e,t.version,c),L(a("tree.removed",{path:e}))},r);return n`<${b} small title=${a("tree.remove",{path:e})} onClose=${l}><form onSubmit=${h}>
    <p>${a("tree.remove.text")}</p>
    ${t.numChildren>0&&n`<label class="choice"><input type="checkbox" name="all" required checked=${c} onChange=${p=>s(p.target.checked)} />
      ${a("tree.remove.all",{n:$(o??t.numChildren)})}</label>`}
    ${m&&n`<div class="banner bad" role="alert">${m.message}</div>`}
    <div class="actions"><button type="button" onClick=${l}>${a("cancel")}</button>
      <button class="danger" type="submit" disabled=${d}>${a("access.remove")}</button></div></form></${b}>`}const ae=F(()=>import("./data-editor-o6oyxvtu.js").then(e=>e.DataEditor)),oe=(e,t)=>e==="/"?`/${t}`:`${e}/${t}`,v=e=>`${C("tree")}?path=${encodeURIComponent(e)}`;function _({path:e,name:t}){const o=O(t);return n`<a href=${v(e)} title=${o===t?void 0:H(t)}>${z(o)}</a>`}function le({path:e}){const t=e.split("/").filter(Boolean);return n`<nav class="row mono crumbs" aria-label=${a("tree.path")}>
    <a href=${v("/")}>/</a>
    ${t.map((o,l)=>n`<${_} path=${`/${t.slice(0,l+1).join("/")}`} name=${o} />${l<t.length-1?n`<span class="quiet">/</span>`:""}`)}
  </nav>`}function ie({stat:e}){const t={czxid:x(e.czxid),mzxid:x(e.mzxid),pzxid:x(e.pzxid),ctime:e.ctime?Z(e.ctime):"–",mtime:e.mtime?Z(e.mtime):"–",version:e.version,cversion:e.cversion,aversion:e.aversion,ephemeralOwner:e.ephemeralOwner,dataLength:$(e.dataLength),numChildren:$(e.numChildren)};return n`<table class="stat"><tbody>${Object.entries(t).map(([o,l])=>n`<tr><th scope="row" class="mono quiet">${o}</th><td class="mono">${l}</td></tr>`)}</tbody></table>`}function ce({path:e}){const t=Q(e);return t?n`<p class="banner plain">${a(`tree.${t.kind}`)} <a href=${C(...t.place)}>${t.name}</a></p>`:null}const re=({acl:e})=>n`<section class="panel"><h2>ACL</h2><ul class="rules mono">${e.map(t=>n`<li>${t.scheme}:${t.id} ${t.perms}</li>`)}</ul></section>`,$e=15;function de({path:e}){const t=w("read","server").allowed,{answer:o}=q(t?()=>M(e):null,$e,[e,t]);return o&&n`<section class="panel" id="watches"><h2>${a("tree.watches")} <span class="quiet">${$(o.sessions.length)}</span></h2>
    <ul class="rules mono">${o.sessions.slice(0,20).map(l=>n`<li><a href=${`${C("sessions")}?filter=${l}`}>${l}</a></li>`)}</ul></section>`}const ue=3,me=3600;function pe(){const e=G.value.query.get("path")||"/";K(O(e),a("nav.tree"));const t=k.value;S(()=>()=>{k.value=!1},[]);const{answer:o,error:l,refresh:r}=q(()=>V(e),t?me:ue,[e,t]),c=l?.status===404,s=c?null:o,h=w("write",`path:${e}`).allowed,d=l?.status===403||s?.acl?.every(i=>i.id!=="anyone"||i.perms!=="cdrwa"),m=w("administer","server").allowed&&(d||t),[p,N]=g(!1),[f,y]=g(null),A=({target:i})=>{!E.guard||E.guard()?N(i.checked):i.checked=!0},u=()=>y(null);return S(()=>{!s&&f!=="new"&&u()},[!!s]),n`<div class="page">
    <div class="row"><h1 class="unseen">${a("nav.tree")}</h1><${le} path=${e} /><span class="spacer"></span>
      ${p&&n`<button type="button" id="new-znode" onClick=${()=>y("new")}>${a("tree.new")}</button>
        <button type="button" id="copy-znode" disabled=${e==="/"||s?.below===void 0} onClick=${()=>y("copy")}>${a("tree.copy")}</button>
        <button type="button" id="remove-znode" class="danger" disabled=${e==="/"||!s} onClick=${()=>y("remove")}>${a("key.delete")}</button>`}
      ${m&&n`<label class="choice"><input type="checkbox" id="override-acl" role="switch" checked=${t}
        onChange=${i=>{k.value=i.target.checked}} />${a("tree.override")}</label>`}
      ${h&&n`<label class="choice"><input type="checkbox" id="edit" role="switch" checked=${p} onChange=${A} />${a("tree.edit")}</label>`}</div>
    <${ce} path=${e} />
    ${!s&&!(c&&p)&&(l?n`<p class="banner bad" role="alert">${l.message}</p>`:n`<${U} />`)}
    <div class="columns">
      <div class="part">
        ${p?n`<${ae} key=${e} path=${e} znode=${s} absent=${c} onSaved=${r} />`:s&&n`<section class="panel"><h2>${a("tree.data")}</h2><${ee} key=${e} znode=${s} /></section>`}
        ${s&&n`<section class="panel"><h2>${a("tree.children")} <span class="quiet">${$(s.stat.numChildren)}</span></h2>
          <ul class="rules mono">${s.children.map(i=>n`<li><${_} path=${oe(e,i)} name=${i} /></li>`)}</ul>
          ${s.children.length<s.stat.numChildren&&n`<p class="quiet">${a("tree.more")}</p>`}
        </section>`}
      </div>
      ${s&&n`<div class="part">
        <details id="stat"><summary>Stat <span class="quiet">${a("key.version",{n:s.stat.version})} · ${a("key.size",{n:$(s.stat.dataLength)})}</span></summary>
          <div class="scroll" tabindex="0" role="group" aria-label="Stat"><${ie} stat=${s.stat} /></div></details>
        ${s.acl&&n`<${re} acl=${s.acl} />`}
        <${de} path=${e} />
      </div>`}</div>
    ${f==="new"&&n`<${te} parent=${e} onClose=${u} onDone=${i=>{u(),location.hash=v(i)}} />`}
    ${f==="copy"&&s&&n`<${ne} path=${e} below=${s.below} onClose=${u} onDone=${i=>{u(),location.hash=v(i)}} />`}
    ${f==="remove"&&s&&n`<${se} path=${e} stat=${s.stat} below=${s.below} onClose=${u}
      onDone=${()=>{u(),location.hash=v(e.slice(0,e.lastIndexOf("/"))||"/")}} />`}
  </div>`}export{pe as ZnodesPage};

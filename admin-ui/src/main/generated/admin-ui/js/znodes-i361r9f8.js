import{useState as v,useLayoutEffect as I,html as a,useEffect as W}from"../vendor/ui.js";import{u as _,aj as y,cV as C,aE as S,K as g,t as s,z as j,ch as B,v as P,x as z,E as b,cW as A,X as p,cX as R,r as V,bL as F,cU as q,P as D,ao as L,S as K,cY as U,b as w,cv as Z,bF as k,cZ as X,c_ as Y}from"./app.js";const E="/config/",G="/locks/",H="/elections/",J=/\/(?:_[cd]_|[0-9a-f]{32}__)[^/]*\d{9}$/;function M(e){if(e.startsWith(E)){const[t,...o]=e.slice(E.length).split("/");return{kind:"key",name:[t,...o].join("/"),place:o.length?["config",t,o.join("/")]:["config",t]}}for(const t of[G,H]){if(!e.startsWith(t))continue;const o=e.replace(J,"");return{kind:"lock",name:o.slice(t.length),place:["locks",o]}}return null}function Q({path:e,content:t,version:o,editing:l,onSaved:n}){const $={text:t?.value??"",version:o},[i,d]=v($),[r,c]=v(i.text);I(()=>{r===i.text&&(d($),c($.text))},[o]);const[u,m]=_(e),{submit:T,busy:N,error:x}=y(async()=>{await C(e,S({value:r,encoding:"utf-8"}),i.version),d({text:r,version:i.version+1}),g(s("tree.saved"))},n);if(t&&!j(t))return a`<${B} name=${e} content=${t} />`;if(!l&&!t)return a`<p class="quiet">${s("tree.nodata")}</p>`;if(!l){const[f]=P(e,[t.value]);return a`<pre class="value mono" tabindex="0">${z(u?t.value:f)}</pre>${f!==t.value&&a`<p>${m}</p>`}`}return a`<form class="part" onSubmit=${T}>
    <textarea name="data" class="mono" rows="10" aria-label=${s("tree.data")} spellcheck=${!1} value=${r} onInput=${f=>c(f.target.value)}></textarea>
    ${x&&a`<div class="banner bad" role="alert">${x.message}</div>`}
    <div class="actions"><button class="primary" type="submit" disabled=${N||r===i.text}>${s("access.save")}</button></div></form>`}function ee({parent:e,onClose:t,onDone:o}){const{submit:l,busy:n,error:$}=y(async i=>{const{name:d,data:r}=i.target.elements,c=`${e==="/"?"":e}/${d.value.trim()}`;return await C(c,S({value:r.value,encoding:"utf-8"})),c},o);return a`<${b} small title=${s("tree.new")} onClose=${t}><form onSubmit=${l}>
    <label class="field"><span>${s("tree.name",{parent:e})}</span><input name="name" required autocomplete="off" /></label>
    <label class="field"><span>${s("tree.data")}</span><textarea name="data" class="mono" rows="4" spellcheck=${!1}></textarea></label>
    ${$&&a`<div class="banner bad" role="alert">${$.message}</div>`}
    <div class="actions"><button type="button" onClick=${t}>${s("cancel")}</button>
      <button class="primary" type="submit" disabled=${n}>${s("create")}</button></div></form></${b}>`}function te({path:e,below:t,onClose:o,onDone:l}){const{submit:n,busy:$,error:i}=y(async d=>{const r=d.target.elements.to.value.trim(),{copied:c}=await A(e,r);return g(s("tree.copied",{n:p(c),to:r})),r},l);return a`<${b} small title=${s("tree.copy.title",{path:e})} onClose=${o}><form onSubmit=${n}>
    <p>${s("tree.copy.text",{n:p(t+1)})}</p>
    <label class="field"><span>${s("tree.copy.to")}</span><input name="to" required autocomplete="off" class="mono" pattern="/.*" defaultValue=${`${e}-copy`} /></label>
    ${i&&a`<div class="banner bad" role="alert">${i.message}</div>`}
    <div class="actions"><button type="button" onClick=${o}>${s("cancel")}</button>
      <button class="primary" type="submit" disabled=${$}>${s("tree.copy.go",{n:p(t+1)})}</button></div></form></${b}>`}function ae({path:e,stat:t,below:o,onClose:l,onDone:n}){const[$,i]=v(!1),{submit:d,busy:r,error:c}=y(async()=>{await R(e,t.version,$),g(s("tree.removed",{path:e}))},n);return a`<${b} small title=${s("tree.remove",{path:e})} onClose=${l}><form onSubmit=${d}>
    <p>${s("tree.remove.text")}</p>
    ${t.numChildren>0&&a`<label class="choice"><input type="checkbox" name="all" required checked=${$} onChange=${u=>i(u.target.checked)} />
      ${s("tree.remove.all",{n:p(o??t.numChildren)})}</label>`}
    ${c&&a`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions"><button type="button" onClick=${l}>${s("cancel")}</button>
      <button class="danger" type="submit" disabled=${r}>${s("access.remove")}</button></div></form></${b}>`}const se=(e,t)=>e==="/"?`/${t}`:`${e}/${t}`,h=e=>`${w("tree")}?path=${encodeURIComponent(e)}`;function O({path:e,name:t}){const o=q(t);return a`<a href=${h(e)} title=${o===t?void 0:Y(t)}>${z(o)}</a>`}function ne({path:e}){const t=e.split("/").filter(Boolean);return a`<nav class="row mono crumbs" aria-label=${s("tree.path")}>
    <a href=${h("/")}>/</a>
    ${t.map((o,l)=>a`<${O} path=${`/${t.slice(0,l+1).join("/")}`} name=${o} />${l<t.length-1?a`<span class="quiet">/</span>`:""}`)}
  </nav>`}function oe({stat:e}){const t={czxid:k(e.czxid),mzxid:k(e.mzxid),pzxid:k(e.pzxid),ctime:e.ctime?Z(e.ctime):"–",mtime:e.mtime?Z(e.mtime):"–",version:e.version,cversion:e.cversion,aversion:e.aversion,ephemeralOwner:e.ephemeralOwner,dataLength:p(e.dataLength),numChildren:p(e.numChildren)};return a`<table class="stat"><tbody>${Object.entries(t).map(([o,l])=>a`<tr><th scope="row" class="mono quiet">${o}</th><td class="mono">${l}</td></tr>`)}</tbody></table>`}function le({path:e}){const t=M(e);return t?a`<p class="banner plain">${s(`tree.${t.kind}`)} <a href=${w(...t.place)}>${t.name}</a></p>`:null}const re=({acl:e})=>a`<section class="panel"><h2>ACL</h2><ul class="rules mono">${e.map(t=>a`<li>${t.scheme}:${t.id} ${t.perms}</li>`)}</ul></section>`,ie=15;function ce({path:e}){const t=L("read","server").allowed,{answer:o}=D(t?()=>X(e):null,ie,[e,t]);return o&&a`<section class="panel" id="watches"><h2>${s("tree.watches")} <span class="quiet">${p(o.sessions.length)}</span></h2>
    <ul class="rules mono">${o.sessions.slice(0,20).map(l=>a`<li><a href=${`${w("sessions")}?filter=${l}`}>${l}</a></li>`)}</ul></section>`}function $e(){const e=V.value.query.get("path")||"/";F(q(e),s("nav.tree"));const{answer:t,error:o,refresh:l}=D(()=>U(e),3,[e]),n=o?.status===404?null:t,$=L("write",`path:${e}`).allowed,[i,d]=v(!1),[r,c]=v(null),u=()=>c(null);return W(()=>{!n&&r!=="new"&&u()},[!!n]),a`<div class="page">
    <div class="row"><h1 class="unseen">${s("nav.tree")}</h1><${ne} path=${e} /><span class="spacer"></span>
      ${i&&a`<button type="button" id="new-znode" onClick=${()=>c("new")}>${s("tree.new")}</button>
        <button type="button" id="copy-znode" disabled=${e==="/"||n?.below===void 0} onClick=${()=>c("copy")}>${s("tree.copy")}</button>
        <button type="button" id="remove-znode" class="danger" disabled=${e==="/"||!n} onClick=${()=>c("remove")}>${s("key.delete")}</button>`}
      ${$&&a`<label class="choice"><input type="checkbox" id="edit" role="switch" checked=${i} onChange=${m=>d(m.target.checked)} />${s("tree.edit")}</label>`}</div>
    <${le} path=${e} />
    ${!n&&(o?a`<p class="banner bad" role="alert">${o.message}</p>`:a`<${K} />`)}
    ${n&&a`<div class="columns">
      <div class="part">
        <section class="panel"><h2>${s("tree.data")}</h2>
          <${Q} key=${`${e} ${n.stat.czxid} ${i}`} path=${e} content=${n.data===null?null:{value:n.data,encoding:n.encoding??"utf-8"}}
            version=${n.stat.version} editing=${i} onSaved=${l} /></section>
        <section class="panel"><h2>${s("tree.children")} <span class="quiet">${p(n.stat.numChildren)}</span></h2>
          <ul class="rules mono">${n.children.map(m=>a`<li><${O} path=${se(e,m)} name=${m} /></li>`)}</ul>
          ${n.children.length<n.stat.numChildren&&a`<p class="quiet">${s("tree.more")}</p>`}
        </section>
      </div>
      <div class="part">
        <details id="stat"><summary>Stat <span class="quiet">${s("key.version",{n:n.stat.version})} · ${s("key.size",{n:p(n.stat.dataLength)})}</span></summary>
          <div class="scroll" tabindex="0" role="group" aria-label="Stat"><${oe} stat=${n.stat} /></div></details>
        ${n.acl&&a`<${re} acl=${n.acl} />`}
        <${ce} path=${e} />
      </div></div>`}
    ${r==="new"&&a`<${ee} parent=${e} onClose=${u} onDone=${m=>{u(),location.hash=h(m)}} />`}
    ${r==="copy"&&n&&a`<${te} path=${e} below=${n.below} onClose=${u} onDone=${m=>{u(),location.hash=h(m)}} />`}
    ${r==="remove"&&n&&a`<${ae} path=${e} stat=${n.stat} below=${n.below} onClose=${u}
      onDone=${()=>{u(),location.hash=h(e.slice(0,e.lastIndexOf("/"))||"/")}} />`}
  </div>`}export{$e as ZnodesPage};

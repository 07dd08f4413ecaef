import{useState as y,useLayoutEffect as A,html as s,useEffect as D}from"../vendor/ui.js";import{u as P,ao as k,d1 as O,aK as q,K as x,t as n,z as B,cn as R,v as W,x as Z,E as h,d2 as j,Z as p,d3 as K,r as U,bR as V,d0 as E,d4 as C,a8 as T,at as S,S as F,d5 as G,b as L,cC as _,bL as z,d6 as H,d7 as Y}from"./app.js";const I="/config/",J="/locks/",M="/elections/",Q=/\/(?:_[cd]_|[0-9a-f]{32}__)[^/]*\d{9}$/;function X(e){if(e.startsWith(I)){const[t,...o]=e.slice(I.length).split("/");return{kind:"key",name:[t,...o].join("/"),place:o.length?["config",t,o.join("/")]:["config",t]}}for(const t of[J,M]){if(!e.startsWith(t))continue;const o=e.replace(Q,"");return{kind:"lock",name:o.slice(t.length),place:["locks",o]}}return null}function ee({path:e,content:t,version:o,editing:l,onSaved:u}){const a={text:t?.value??"",version:o},[$,d]=y(a),[i,c]=y($.text);A(()=>{i===$.text&&(d(a),c(a.text))},[o]);const[f,b]=P(e),{submit:v,busy:m,error:r}=k(async()=>{await O(e,q({value:i,encoding:"utf-8"}),$.version),d({text:i,version:$.version+1}),x(n("tree.saved"))},u);if(t&&!B(t))return s`<${R} name=${e} content=${t} />`;if(!l&&!t)return s`<p class="quiet">${n("tree.nodata")}</p>`;if(!l){const[w]=W(e,[t.value]);return s`<pre class="value mono" tabindex="0">${Z(f?t.value:w)}</pre>${w!==t.value&&s`<p>${b}</p>`}`}return s`<form class="part" onSubmit=${v}>
    <textarea name="data" class="mono" rows="10" aria-label=${n("tree.data")} spellcheck=${!1} value=${i} onInput=${w=>c(w.target.value)}></textarea>
    ${r&&s`<div class="banner bad" role="alert">${r.message}</div>`}
    <div class="actions"><button class="primary" type="submit" disabled=${m||i===$.text}>${n("access.save")}</button></div></form>`}function te({parent:e,onClose:t,onDone:o}){const{submit:l,busy:u,error:a}=k(async $=>{const{name:d,data:i}=$.target.elements,c=`${e==="/"?"":e}/${d.value.trim()}`;return await O(c,q({value:i.value,encoding:"utf-8"})),c},o);return s`<${h} small title=${n("tree.new")} onClose=${t}><form onSubmit=${l}>
    <label class="field"><span>${n("tree.name",{parent:e})}</span><input name="name" required autocomplete="off" /></label>
    <label class="field"><span>${n("tree.data")}</span><textarea name="data" class="mono" rows="4" spellcheck=${!1}></textarea></label>
    ${a&&s`<div class="banner bad" role="alert">${a.message}</div>`}
    <div class="actions"><button type="button" onClick=${t}>${n("cancel")}</button>
      <button class="primary" type="submit" disabled=${u}>${n("create")}</button></div></form></${h}>`}function ae({path:e,below:t,onClose:o,onDone:l}){const{submit:u,busy:a,error:$}=k(async d=>{const i=d.target.elements.to.value.trim(),{copied:c}=await j(e,i);return x(n("tree.copied",{n:p(c),to:i})),i},l);return s`<${h} small title=${n("tree.copy.title",{path:e})} onClose=${o}><form onSubmit=${u}>
    <p>${n("tree.copy.text",{n:p(t+1)})}</p>
    <label class="field"><span>${n("tree.copy.to")}</span><input name="to" required autocomplete="off" class="mono" pattern="/.*" defaultValue=${`${e}-copy`} /></label>
    ${$&&s`<div class="banner bad" role="alert">${$.message}</div>`}
    <div class="actions"><button type="button" onClick=${o}>${n("cancel")}</button>
      <button class="primary" type="submit" disabled=${a}>${n("tree.copy.go",{n:p(t+1)})}</button></div></form></${h}>`}function se({path:e,stat:t,below:o,onClose:l,onDone:u}){const[a,$]=y(!1),{submit:d,busy:i,error:c}=k(async()=>{await K(e,t.version,a),x(n("tree.removed",{path:e}))},u);return s`<${h} small title=${n("tree.remove",{path:e})} onClose=${l}><form onSubmit=${d}>
    <p>${n("tree.remove.text")}</p>
    ${t.numChildren>0&&s`<label class="choice"><input type="checkbox" name="all" required checked=${a} onChange=${f=>$(f.target.checked)} />
      ${n("tree.remove.all",{n:p(o??t.numChildren)})}</label>`}
    ${c&&s`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions"><button type="button" onClick=${l}>${n("cancel")}</button>
      <button class="danger" type="submit" disabled=${i}>${n("access.remove")}</button></div></form></${h}>`}const ne=(e,t)=>e==="/"?`/${t}`:`${e}/${t}`,g=e=>`${L("tree")}?path=${encodeURIComponent(e)}`;function N({path:e,name:t}){const o=E(t);return s`<a href=${g(e)} title=${o===t?void 0:Y(t)}>${Z(o)}</a>`}function oe({path:e}){const t=e.split("/").filter(Boolean);return s`<nav class="row mono crumbs" aria-label=${n("tree.path")}>
    <a href=${g("/")}>/</a>
    ${t.map((o,l)=>s`<${N} path=${`/${t.slice(0,l+1).join("/")}`} name=${o} />${l<t.length-1?s`<span class="quiet">/</span>`:""}`)}
  </nav>`}function le({stat:e}){const t={czxid:z(e.czxid),mzxid:z(e.mzxid),pzxid:z(e.pzxid),ctime:e.ctime?_(e.ctime):"–",mtime:e.mtime?_(e.mtime):"–",version:e.version,cversion:e.cversion,aversion:e.aversion,ephemeralOwner:e.ephemeralOwner,dataLength:p(e.dataLength),numChildren:p(e.numChildren)};return s`<table class="stat"><tbody>${Object.entries(t).map(([o,l])=>s`<tr><th scope="row" class="mono quiet">${o}</th><td class="mono">${l}</td></tr>`)}</tbody></table>`}function re({path:e}){const t=X(e);return t?s`<p class="banner plain">${n(`tree.${t.kind}`)} <a href=${L(...t.place)}>${t.name}</a></p>`:null}const ie=({acl:e})=>s`<section class="panel"><h2>ACL</h2><ul class="rules mono">${e.map(t=>s`<li>${t.scheme}:${t.id} ${t.perms}</li>`)}</ul></section>`,ce=15;function $e({path:e}){const t=S("read","server").allowed,{answer:o}=T(t?()=>H(e):null,ce,[e,t]);return o&&s`<section class="panel" id="watches"><h2>${n("tree.watches")} <span class="quiet">${p(o.sessions.length)}</span></h2>
    <ul class="rules mono">${o.sessions.slice(0,20).map(l=>s`<li><a href=${`${L("sessions")}?filter=${l}`}>${l}</a></li>`)}</ul></section>`}const de=3,ue=3600;function me(){const e=U.value.query.get("path")||"/";V(E(e),n("nav.tree"));const t=C.value;D(()=>()=>{C.value=!1},[]);const{answer:o,error:l,refresh:u}=T(()=>G(e),t?ue:de,[e,t]),a=l?.status===404?null:o,$=S("write",`path:${e}`).allowed,d=l?.status===403||a?.acl?.every(r=>r.id!=="anyone"||r.perms!=="cdrwa"),i=S("administer","server").allowed&&(d||t),[c,f]=y(!1),[b,v]=y(null),m=()=>v(null);return D(()=>{!a&&b!=="new"&&m()},[!!a]),s`<div class="page">
    <div class="row"><h1 class="unseen">${n("nav.tree")}</h1><${oe} path=${e} /><span class="spacer"></span>
      ${c&&s`<button type="button" id="new-znode" onClick=${()=>v("new")}>${n("tree.new")}</button>
        <button type="button" id="copy-znode" disabled=${e==="/"||a?.below===void 0} onClick=${()=>v("copy")}>${n("tree.copy")}</button>
        <button type="button" id="remove-znode" class="danger" disabled=${e==="/"||!a} onClick=${()=>v("remove")}>${n("key.delete")}</button>`}
      ${i&&s`<label class="choice"><input type="checkbox" id="override-acl" role="switch" checked=${t}
        onChange=${r=>{C.value=r.target.checked}} />${n("tree.override")}</label>`}
      ${$&&s`<label class="choice"><input type="checkbox" id="edit" role="switch" checked=${c} onChange=${r=>f(r.target.checked)} />${n("tree.edit")}</label>`}</div>
    <${re} path=${e} />
    ${!a&&(l?s`<p class="banner bad" role="alert">${l.message}</p>`:s`<${F} />`)}
    ${a&&s`<div class="columns">
      <div class="part">
        <section class="panel"><h2>${n("tree.data")}</h2>
          <${ee} key=${`${e} ${a.stat.czxid} ${c}`} path=${e} content=${a.data===null?null:{value:a.data,encoding:a.encoding??"utf-8"}}
            version=${a.stat.version} editing=${c} onSaved=${u} /></section>
        <section class="panel"><h2>${n("tree.children")} <span class="quiet">${p(a.stat.numChildren)}</span></h2>
          <ul class="rules mono">${a.children.map(r=>s`<li><${N} path=${ne(e,r)} name=${r} /></li>`)}</ul>
          ${a.children.length<a.stat.numChildren&&s`<p class="quiet">${n("tree.more")}</p>`}
        </section>
      </div>
      <div class="part">
        <details id="stat"><summary>Stat <span class="quiet">${n("key.version",{n:a.stat.version})} · ${n("key.size",{n:p(a.stat.dataLength)})}</span></summary>
          <div class="scroll" tabindex="0" role="group" aria-label="Stat"><${le} stat=${a.stat} /></div></details>
        ${a.acl&&s`<${ie} acl=${a.acl} />`}
        <${$e} path=${e} />
      </div></div>`}
    ${b==="new"&&s`<${te} parent=${e} onClose=${m} onDone=${r=>{m(),location.hash=g(r)}} />`}
    ${b==="copy"&&a&&s`<${ae} path=${e} below=${a.below} onClose=${m} onDone=${r=>{m(),location.hash=g(r)}} />`}
    ${b==="remove"&&a&&s`<${se} path=${e} stat=${a.stat} below=${a.below} onClose=${m}
      onDone=${()=>{m(),location.hash=g(e.slice(0,e.lastIndexOf("/"))||"/")}} />`}
  </div>`}export{me as ZnodesPage};

import{useState as b,html as t}from"../vendor/ui.js";import{aF as N,V as f,bR as C,a6 as x,X as y,t as s,a7 as I,aU as W,aG as _,e as S,Y as p,bS as j,a as m,bT as E,j as R,_ as A,bQ as q,c as z,bU as P,O as D,g as V,l as g,bp as O,M as w,bV as B,bW as U}from"./app.js";const T="/config/",F="/locks/",G="/elections/",Y=/\/(?:_[cd]_|[0-9a-f]{32}__)[^/]*\d{9}$/;function H(a){if(a.startsWith(T)){const[e,...n]=a.slice(T.length).split("/");return{kind:"key",name:[e,...n].join("/"),place:n.length?["config",e,n.join("/")]:["config",e]}}for(const e of[F,G]){if(!a.startsWith(e))continue;const n=a.replace(Y,"");return{kind:"lock",name:n.slice(e.length),place:["locks",n]}}return null}function K({path:a,content:e,version:n,editing:o,onSaved:d}){const[l,u]=b(e?.value??""),[$]=b(n),[r,i]=N(a),{submit:c,busy:L,error:k}=f(async()=>{await C(a,x({value:l,encoding:"utf-8"}),$),y(s("tree.saved"))},d);if(e&&!I(e))return t`<${W} name=${a} content=${e} />`;if(!o&&!e)return t`<p class="quiet">${s("tree.nodata")}</p>`;if(!o){const[h]=_(a,[e.value]);return t`<pre class="value mono" tabindex="0">${S(r?e.value:h)}</pre>${h!==e.value&&t`<p>${i}</p>`}`}return t`<form class="part" onSubmit=${c}>
    <textarea name="data" class="mono" rows="10" aria-label=${s("tree.data")} spellcheck=${!1} value=${l} onInput=${h=>u(h.target.value)}></textarea>
    ${k&&t`<div class="banner bad" role="alert">${k.message}</div>`}
    <div class="actions"><button class="primary" type="submit" disabled=${L||l===(e?.value??"")}>${s("access.save")}</button></div></form>`}function M({parent:a,onClose:e,onDone:n}){const{submit:o,busy:d,error:l}=f(async u=>{const{name:$,data:r}=u.target.elements,i=`${a==="/"?"":a}/${$.value.trim()}`;return await C(i,x({value:r.value,encoding:"utf-8"})),i},n);return t`<${p} small title=${s("tree.new")} onClose=${e}><form onSubmit=${o}>
    <label class="field"><span>${s("tree.name",{parent:a})}</span><input name="name" required autocomplete="off" /></label>
    <label class="field"><span>${s("tree.data")}</span><textarea name="data" class="mono" rows="4" spellcheck=${!1}></textarea></label>
    ${l&&t`<div class="banner bad" role="alert">${l.message}</div>`}
    <div class="actions"><button type="button" onClick=${e}>${s("cancel")}</button>
      <button class="primary" type="submit" disabled=${d}>${s("create")}</button></div></form></${p}>`}function Q({path:a,below:e,onClose:n,onDone:o}){const{submit:d,busy:l,error:u}=f(async $=>{const r=$.target.elements.to.value.trim(),{copied:i}=await j(a,r);return y(s("tree.copied",{n:m(i),to:r})),r},o);return t`<${p} small title=${s("tree.copy.title",{path:a})} onClose=${n}><form onSubmit=${d}>
    <p>${s("tree.copy.text",{n:m(e+1)})}</p>
    <label class="field"><span>${s("tree.copy.to")}</span><input name="to" required autocomplete="off" class="mono" pattern="/.*" defaultValue=${`${a}-copy`} /></label>
    ${u&&t`<div class="banner bad" role="alert">${u.message}</div>`}
    <div class="actions"><button type="button" onClick=${n}>${s("cancel")}</button>
      <button class="primary" type="submit" disabled=${l}>${s("tree.copy.go",{n:m(e+1)})}</button></div></form></${p}>`}function X({path:a,stat:e,below:n,onClose:o,onDone:d}){const[l,u]=b(!1),{submit:$,busy:r,error:i}=f(async()=>{await E(a,e.version,l),y(s("tree.removed",{path:a}))},d);return t`<${p} small title=${s("tree.remove",{path:a})} onClose=${o}><form onSubmit=${$}>
    <p>${s("tree.remove.text")}</p>
    ${e.numChildren>0&&t`<label class="choice"><input type="checkbox" name="all" required checked=${l} onChange=${c=>u(c.target.checked)} />
      ${s("tree.remove.all",{n:m(n??e.numChildren)})}</label>`}
    ${i&&t`<div class="banner bad" role="alert">${i.message}</div>`}
    <div class="actions"><button type="button" onClick=${o}>${s("cancel")}</button>
      <button class="danger" type="submit" disabled=${r}>${s("access.remove")}</button></div></form></${p}>`}const J=(a,e)=>a==="/"?`/${e}`:`${a}/${e}`,v=a=>`${g("tree")}?path=${encodeURIComponent(a)}`;function Z({path:a,name:e}){const n=q(e);return t`<a href=${v(a)} title=${n===e?void 0:U(e)}>${S(n)}</a>`}function ee({path:a}){const e=a.split("/").filter(Boolean);return t`<nav class="row mono crumbs" aria-label=${s("tree.path")}>
    <a href=${v("/")}>/</a>
    ${e.map((n,o)=>t`<${Z} path=${`/${e.slice(0,o+1).join("/")}`} name=${n} />${o<e.length-1?t`<span class="quiet">/</span>`:""}`)}
  </nav>`}function ae({stat:a}){const e={czxid:w(a.czxid),mzxid:w(a.mzxid),pzxid:w(a.pzxid),ctime:a.ctime?O(a.ctime):"–",mtime:a.mtime?O(a.mtime):"–",version:a.version,cversion:a.cversion,aversion:a.aversion,ephemeralOwner:a.ephemeralOwner,dataLength:m(a.dataLength),numChildren:m(a.numChildren)};return t`<table class="stat"><tbody>${Object.entries(e).map(([n,o])=>t`<tr><th scope="row" class="mono quiet">${n}</th><td class="mono">${o}</td></tr>`)}</tbody></table>`}function te({path:a}){const e=H(a);return e?t`<p class="banner plain">${s(`tree.${e.kind}`)} <a href=${g(...e.place)}>${e.name}</a></p>`:null}const se=({acl:a})=>t`<section class="panel"><h2>ACL</h2><ul class="rules mono">${a.map(e=>t`<li>${e.scheme}:${e.id} ${e.perms}</li>`)}</ul></section>`,ne=15;function oe({path:a}){const e=D("read","server").allowed,{answer:n}=z(e?()=>B(a):null,ne,[a,e]);return n&&t`<section class="panel" id="watches"><h2>${s("tree.watches")} <span class="quiet">${m(n.sessions.length)}</span></h2>
    <ul class="rules mono">${n.sessions.slice(0,20).map(o=>t`<li><a href=${`${g("sessions")}?filter=${o}`}>${o}</a></li>`)}</ul></section>`}function le(){const a=R.value.query.get("path")||"/";A(q(a),s("nav.tree"));const{answer:e,error:n,refresh:o}=z(()=>P(a),3,[a]),d=D("write",`path:${a}`).allowed,[l,u]=b(!1),[$,r]=b(null),i=()=>r(null);return t`<div class="page">
    <div class="row"><h1 class="unseen">${s("nav.tree")}</h1><${ee} path=${a} /><span class="spacer"></span>
      ${l&&t`<button type="button" id="new-znode" onClick=${()=>r("new")}>${s("tree.new")}</button>
        <button type="button" id="copy-znode" disabled=${a==="/"||e?.below===void 0} onClick=${()=>r("copy")}>${s("tree.copy")}</button>
        <button type="button" id="remove-znode" class="danger" disabled=${a==="/"||!e} onClick=${()=>r("remove")}>${s("key.delete")}</button>`}
      ${d&&t`<label class="choice"><input type="checkbox" id="edit" role="switch" checked=${l} onChange=${c=>u(c.target.checked)} />${s("tree.edit")}</label>`}</div>
    <${te} path=${a} />
    ${!e&&(n?t`<p class="banner bad" role="alert">${n.message}</p>`:t`<${V} />`)}
    ${e&&t`<div class="columns">
      <div class="part">
        <section class="panel"><h2>${s("tree.data")}</h2>
          <${K} key=${`${a} ${l}`} path=${a} content=${e.data===null?null:{value:e.data,encoding:e.encoding??"utf-8"}}
            version=${e.stat.version} editing=${l} onSaved=${o} /></section>
        <section class="panel"><h2>${s("tree.children")} <span class="quiet">${m(e.stat.numChildren)}</span></h2>
          <ul class="rules mono">${e.children.map(c=>t`<li><${Z} path=${J(a,c)} name=${c} /></li>`)}</ul>
          ${e.children.length<e.stat.numChildren&&t`<p class="quiet">${s("tree.more")}</p>`}
        </section>
      </div>
      <div class="part">
        <details id="stat"><summary>Stat <span class="quiet">${s("key.version",{n:e.stat.version})} · ${s("key.size",{n:m(e.stat.dataLength)})}</span></summary>
          <div class="scroll" tabindex="0" role="group" aria-label="Stat"><${ae} stat=${e.stat} /></div></details>
        ${e.acl&&t`<${se} acl=${e.acl} />`}
        <${oe} path=${a} />
      </div></div>`}
    ${$==="new"&&t`<${M} parent=${a} onClose=${i} onDone=${c=>{i(),location.hash=v(c)}} />`}
    ${$==="copy"&&t`<${Q} path=${a} below=${e.below} onClose=${i} onDone=${c=>{i(),location.hash=v(c)}} />`}
    ${$==="remove"&&t`<${X} path=${a} stat=${e.stat} below=${e.below} onClose=${i}
      onDone=${()=>{i(),location.hash=v(a.slice(0,a.lastIndexOf("/"))||"/")}} />`}
  </div>`}export{le as ZnodesPage};

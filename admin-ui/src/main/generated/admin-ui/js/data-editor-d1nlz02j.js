import{useState as E,useLayoutEffect as V,useEffect as q,html as d}from"../vendor/ui.js";import{ao as z,br as h,t as a,aO as H,Q as I,H as K,P as Q,bs as W,bt as Z,C as j,aP as F,M as G,bu as J,aK as R,bv as U,O as X}from"./app.js";import{L as Y,M as _,N as ee}from"./config-iiyoid42.js";import"../vendor/diff.js";const te=W(()=>import("./conflict-m7azwy3b.js").then(e=>e.ConflictDialog),Z);function N(e){if(!e)return{...Q,label:a("value.none")};const{data:n,encoding:s="utf-8",stat:o}=e;return{value:n??"",encoding:s,version:o.version+1,created:o.czxid,label:a("key.version",{n:o.version})}}const k=async e=>N(await U(e).catch(X(null)));async function se(e,n){const{base:s}=n,o=await k(e);if(!h(o,s))return{saved:!1,latest:o};try{await J(e,R(n),s.version?s.version-1:void 0)}catch(i){const c=await k(e);if(h(c,s))throw i;return{saved:!1,latest:c}}return{saved:!0,latest:await k(e)}}function ae({path:e,znode:n,absent:s,onSaved:o}){const[i,c]=E(null);V(()=>{(n||s)&&c(N(n))},[n,s]);const{draft:r,dirty:u,editor:f,put:v,type:O,rebase:T}=Y(e,i),[b,$]=E(null),M=async t=>{if(j(t)&&F(t.value)&&!confirm(a("tree.marked")))return;const{saved:y,latest:w}=await se(e,t);if(c(w),y){const{value:A,encoding:B,base:C}=t,L=a("key.version",{n:C.version});T({value:A,encoding:B,version:C.version+1,created:C.created??w.created,label:L}),G(a("tree.saved"))}else $(w)},{run:m,busy:p,error:S}=z(M,o),l=r?.base.version===0;q(()=>{l&&f.current?.focus()},[l,f]);const g=u||l;if(_(()=>g&&m(r)),!r||!i||!(n||s||u))return null;const P=(t,y)=>{v(t),$(null),y&&m(t)},x=!h(i,r.base),D=t=>a(t.version?"tree.behind":"tree.behind.deleted");return d`<section class="panel part" id="znode-data"><h2>${a("tree.data")}</h2>
    ${u&&x&&!p&&d`<div class="banner warn" role="alert">${D(i)}</div>`}
    ${l&&!x&&d`<p class="quiet">${a("tree.absent")}</p>`}
    <${ee} name=${e} draft=${r} editor=${f} format=${H(e)} fixed=${!1} mayWrite
      onText=${O} onContent=${t=>v(I(r,t))} />
    ${S&&d`<div class="banner bad" role="alert">${S.message}</div>`}
    <div class="actions">
      <button type="button" id="revert" disabled=${!u} onClick=${()=>v(K(r.base))}>${a("key.revert")}</button>
      <button type="button" id="save-znode" class="primary" title="Ctrl-S" disabled=${p||!g}
        onClick=${()=>m(r)}>${a(l?"create":"access.save")}</button></div>
    ${b&&d`<${te} title=${e} text=${D(b)} name=${e} draft=${r} theirs=${b}
      onDecided=${P} onClose=${()=>$(null)} />`}
  </section>`}export{ae as DataEditor};

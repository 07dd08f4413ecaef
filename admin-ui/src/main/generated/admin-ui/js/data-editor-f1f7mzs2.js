import{useState as E,useLayoutEffect as V,useEffect as q,html as d}from"../vendor/ui.js";import{ap as z,bt as h,t as a,aR as H,Q as I,H as J,P as K,bu as Q,bv as R,C as W,aS as Z,M as j,bw as F,aN as G,bx as U,O as X}from"./app.js";import{J as Y,K as _,L as ee}from"./config-ihypgkso.js";import"../vendor/diff.js";const te=Q(()=>import("./conflict-mqz93pe6.js").then(e=>e.ConflictDialog),R);function N(e){if(!e)return{...K,label:a("value.none")};const{data:n,encoding:s="utf-8",stat:o}=e;return{value:n??"",encoding:s,version:o.version+1,created:o.czxid,label:a("key.version",{n:o.version})}}const p=async e=>N(await U(e).catch(X(null)));async function se(e,n){const{base:s}=n,o=await p(e);if(!h(o,s))return{saved:!1,latest:o};try{await F(e,G(n),s.version?s.version-1:void 0)}catch(i){const c=await p(e);if(h(c,s))throw i;return{saved:!1,latest:c}}return{saved:!0,latest:await p(e)}}function ae({path:e,znode:n,absent:s,onSaved:o}){const[i,c]=E(null);V(()=>{(n||s)&&c(N(n))},[n,s]);const{draft:r,dirty:u,editor:f,put:v,type:O,rebase:T}=Y(e,i),[b,$]=E(null),A=async t=>{if(W(t)&&Z(t.value)&&!confirm(a("tree.marked")))return;const{saved:y,latest:w}=await se(e,t);if(c(w),y){const{value:L,encoding:M,base:C}=t,P=a("key.version",{n:C.version});T({value:L,encoding:M,version:C.version+1,created:C.created??w.created,label:P}),j(a("tree.saved"))}else $(w)},{run:m,busy:S,error:k}=z(A,o),l=r?.base.version===0;q(()=>{l&&f.current?.focus()},[l,f]);const x=u||l;if(_(()=>x&&m(r)),!r||!i||!(n||s||u))return null;const B=(t,y)=>{v(t),$(null),y&&m(t)},g=!h(i,r.base),D=t=>a(t.version?"tree.behind":"tree.behind.deleted");return d`<section class="panel part" id="znode-data"><h2>${a("tree.data")}</h2>
    ${u&&g&&!S&&d`<div class="banner warn" role="alert">${D(i)}</div>`}
    ${l&&!g&&d`<p class="quiet">${a("tree.absent")}</p>`}
    <${ee} name=${e} draft=${r} editor=${f} format=${H(e)} fixed=${!1} mayWrite
      onText=${O} onContent=${t=>v(I(r,t))} />
    ${k&&d`<div class="banner bad" role="alert">${k.message}</div>`}
    <div class="actions">
      <button type="button" id="revert" disabled=${!u} onClick=${()=>v(J(r.base))}>${a("key.revert")}</button>
      <button type="button" id="save-znode" class="primary" title="Ctrl-S" disabled=${S||!x}
        onClick=${()=>m(r)}>${a(l?"create":"access.save")}</button></div>
    ${b&&d`<${te} title=${e} text=${D(b)} name=${e} draft=${r} theirs=${b}
      onDecided=${B} onClose=${()=>$(null)} />`}
  </section>`}export{ae as DataEditor};

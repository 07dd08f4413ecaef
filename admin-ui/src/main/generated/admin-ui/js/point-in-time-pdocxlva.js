import{useState as P,html as a}from"../vendor/ui.js";import{aa as G,t as s,E as K,ab as M,ac as R,Z as A,z as U,ad as Z,ae as z,O as F,af as W,ag as C,a3 as H,U as J,l as E,P as D,A as Q,ah as X,ai as Y}from"./app.js";import{e as _,f as ee,c as te,s as se,g as ne,V as ae}from"./config-iiyoid42.js";import{A as oe}from"./recipients-imi1z8p1.js";import{i as le}from"./submit-change-m4revk7i.js";import"../vendor/diff.js";function I(n){const e=C(n);return!!(e&&"ms"in e&&e.ms>Date.now())}async function re(n,e){const[{entries:o,unknown:r,gray:i},c]=await Promise.all([Z(n,e),z(n).catch(F([]))]),$=new Set(r),p=ee(o,c.filter(l=>!$.has(l.key))),h=p.every(l=>l.entries[1])?[]:await W(n);return{rows:p,unknown:r,grayThen:i,gone:new Map(h.map(l=>[l.key,l]))}}const O=({text:n,detail:e})=>a`<div class="banner warn" id="no-past" role="alert">${n}
  ${e&&a`<span class="small">${e}</span>`}</div>`,ie=({active:n,complete:e})=>a`${n.length>0&&a`<div class="banner plain" id="gray-then"><ul class="changes">${n.map(o=>a`<li key=${o.number}>
    ${s("past.gray",{n:o.number,audience:H(o.audience),keys:o.keys.join(", ")+(o.changed>o.keys.length?", …":"")})}</li>`)}</ul></div>`}
  ${!e&&a`<p class="quiet">${s("past.gray.unknown")}</p>`}`,ce=({ns:n,row:e,change:o})=>a`<td class="since">${o&&a`<a href=${`${E("config",n,e.key)}?tab=history`}>${o.author||"–"}</a>
  <span class="quiet"> ${e.entries[1]?"":s("kind.DELETE")} <${Q} ms=${o.timeMs} />${o.comment&&` · “${o.comment}”`}</span>`}</td>`;function $e({ns:n,row:e,change:o,chosen:r,open:i,onChoose:c,onOpen:$}){const{differs:p,entries:h}=e;return a`<tr>
      <td>${p&&c&&a`<input type="checkbox" aria-label=${e.key} checked=${r} onChange=${c} />`}</td>
      <th scope="row"><a href=${E("config",n,e.key)}><${J} name=${e.key} /></a></th>
      <${ne} row=${e} labels=${[s("past.then"),s("past.now")]} />
      <${ce} ns=${n} row=${e} change=${p&&o} />
      <td class="row-actions"><button type="button" class="plain" aria-expanded=${String(i)} aria-label=${`${s("releases.see")} ${e.key}`} onClick=${$}>${s("releases.see")}</button></td></tr>
    ${i&&a`<tr key="open"><td colspan="6"><${ae} name=${e.key} before=${h[0]??D} after=${h[1]??D} labels=${[s("past.then"),s("past.now")]} /></td></tr>`}`}function pe({ns:n,at:e,gray:o,mayWrite:r}){const i=_(I(e)?null:()=>re(n,e),[n],[e]),{answer:c,error:$,refresh:p}=i,{rows:h=[],unknown:l=[],grayThen:V,gone:q}=c??{},[S,T]=P(new Set),[x,L]=P(""),[k,N]=P(!1),u=h.filter(t=>t.differs),g=h.filter(t=>t.entries[0]),b=G(k?g:u,[k]);if(I(e)||$?.status===400)return a`<${O} text=${s("past.future")} />`;if($?.status===410)return a`<${O} text=${s("past.gone")} detail=${$.message} />`;if(!c)return a`<${K} ...${i} />`;const f=C(e),w=f&&"release"in f?s("past.release",{n:f.release}):M(f?.ms),y=u.filter(t=>S.has(t.key)),v=y.length?y:u,j=t=>T(d=>{const m=new Set(d);return m.delete(t)||m.add(t),m}),B=()=>te({ns:n,title:s("past.restore.title",{ns:n,time:w}),form:{comment:s("past.comment",{time:w})},endsRollouts:v.length===u.length,steps:v.map(({key:t,entries:d})=>se(t,d[1]??null,d[0]??null)),onDone:()=>{T(new Set),p()},restore:(t,d)=>le(d,m=>X(n,{...t,at:e,versions:Y(m)}))});return a`<div class="row" id="past"><strong role="status">${s(g.length?u.length?"past.title":"past.equal":"past.nothing",{time:w,n:A(u.length)})}</strong>
      <span class="spacer"></span>
      ${g.length>0&&a`<label class="choice"><input type="checkbox" name="whole" checked=${k} onChange=${t=>N(t.target.checked)} />${s("past.whole")}</label>`}
      ${r&&(y.length>0||g.length>0&&u.length>0)&&a`<button type="button" id="go-back" class="primary" onClick=${B}>
        ${s(y.length?"past.restore":"past.restore.all",{n:A(v.length)})}</button>`}</div>
    <${ie} ...${V} />
    ${o.map(t=>a`<${oe} key=${t.number} release=${t} />`)}
    ${l.length>0&&a`<div class="banner warn" role="alert">${s("past.unknown",{keys:l.map(U).join(", ")})}</div>`}
    ${b.rows.length>0&&a`<div class="scroll" tabindex="0" role="group" aria-label=${s("past.label")}><table id="then" class="sides-table">
      <thead><tr><th scope="col"><span class="unseen">${s("drafts.choose")}</span></th><th scope="col">${s("keys.key")}</th><th scope="col">${s("past.then")}</th>
        <th scope="col">${s("past.now")}</th><th scope="col">${s("past.since")}</th><th scope="col"><span class="unseen">${s("releases.see")}</span></th></tr></thead>
      <tbody>${b.rows.map(t=>a`<${$e} key=${t.key} ns=${n} row=${t} change=${t.entries[1]??q?.get(t.key)} chosen=${S.has(t.key)}
        open=${x===t.key} onChoose=${r&&(()=>j(t.key))} onOpen=${()=>L(x===t.key?"":t.key)} />`)}</tbody></table></div>`}
    <${R} ...${b} />`}export{pe as PointInTimeView};

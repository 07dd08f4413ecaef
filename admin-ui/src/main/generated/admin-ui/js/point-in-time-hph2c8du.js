import{useState as x,html as a}from"../vendor/ui.js";import{aa as B,t as s,L as G,ab as K,ac as M,Z as A,x as Z,ad as F,ae as U,N as W,af as z,ag as C,a4 as H,R as J,b as D,V as Q,O as E,A as X,ah as Y,ai as _}from"./app.js";import{e as ee,f as te,c as se,s as ne,V as ae}from"./config-olhw2drw.js";import{A as oe}from"./recipients-iwt6hbqb.js";import{i as le}from"./submit-change-h5itn41m.js";function I(n){const e=C(n);return!!(e&&"ms"in e&&e.ms>Date.now())}async function re(n,e){const[{entries:o,unknown:r,gray:i},c]=await Promise.all([F(n,e),U(n).catch(W([]))]),$=new Set(r),p=te(o,c.filter(l=>!$.has(l.key))),h=p.every(l=>l.entries[1])?[]:await z(n);return{rows:p,unknown:r,grayThen:i,gone:new Map(h.map(l=>[l.key,l]))}}const O=({text:n,detail:e})=>a`<div class="banner warn" id="no-past" role="alert">${n}
  ${e&&a`<span class="small">${e}</span>`}</div>`,ie=({active:n,complete:e})=>a`${n.length>0&&a`<div class="banner plain" id="gray-then"><ul class="changes">${n.map(o=>a`<li key=${o.number}>
    ${s("past.gray",{n:o.number,audience:H(o.audience),keys:o.keys.join(", ")+(o.changed>o.keys.length?", …":"")})}</li>`)}</ul></div>`}
  ${!e&&a`<p class="quiet">${s("past.gray.unknown")}</p>`}`,ce=({ns:n,row:e,change:o})=>a`<td class="since">${o&&a`<a href=${`${D("config",n,e.key)}?tab=history`}>${o.author||"–"}</a>
  <span class="quiet"> ${e.entries[1]?"":s("kind.DELETE")} <${X} ms=${o.timeMs} />${o.comment&&` · “${o.comment}”`}</span>`}</td>`;function $e({ns:n,row:e,change:o,chosen:r,open:i,onChoose:c,onOpen:$}){const{differs:p,entries:h}=e;return a`<tr>
      <td>${p&&c&&a`<input type="checkbox" aria-label=${e.key} checked=${r} onChange=${c} />`}</td>
      <th scope="row"><a href=${D("config",n,e.key)}><${J} name=${e.key} /></a></th>
      <${ae} row=${e} labels=${[s("past.then"),s("past.now")]} />
      <${ce} ns=${n} row=${e} change=${p&&o} />
      <td class="row-actions"><button type="button" class="plain" aria-expanded=${String(i)} aria-label=${`${s("releases.see")} ${e.key}`} onClick=${$}>${s("releases.see")}</button></td></tr>
    ${i&&a`<tr key="open"><td colspan="6"><${Q} name=${e.key} before=${h[0]??E} after=${h[1]??E} labels=${[s("past.then"),s("past.now")]} /></td></tr>`}`}function pe({ns:n,at:e,gray:o,mayWrite:r}){const i=ee(I(e)?null:()=>re(n,e),[n],[e]),{answer:c,error:$,refresh:p}=i,{rows:h=[],unknown:l=[],grayThen:V,gone:L}=c??{},[P,S]=x(new Set),[T,N]=x(""),[k,q]=x(!1),u=h.filter(t=>t.differs),f=h.filter(t=>t.entries[0]),b=B(k?f:u,[k]);if(I(e)||$?.status===400)return a`<${O} text=${s("past.future")} />`;if($?.status===410)return a`<${O} text=${s("past.gone")} detail=${$.message} />`;if(!c)return a`<${G} ...${i} />`;const g=C(e),w=g&&"release"in g?s("past.release",{n:g.release}):K(g?.ms),y=u.filter(t=>P.has(t.key)),v=y.length?y:u,R=t=>S(d=>{const m=new Set(d);return m.delete(t)||m.add(t),m}),j=()=>se({ns:n,title:s("past.restore.title",{ns:n,time:w}),form:{comment:s("past.comment",{time:w})},endsRollouts:v.length===u.length,steps:v.map(({key:t,entries:d})=>ne(t,d[1]??null,d[0]??null)),onDone:()=>{S(new Set),p()},restore:(t,d)=>le(d,m=>Y(n,{...t,at:e,versions:_(m)}))});return a`<div class="row" id="past"><strong role="status">${s(f.length?u.length?"past.title":"past.equal":"past.nothing",{time:w,n:A(u.length)})}</strong>
      <span class="spacer"></span>
      ${f.length>0&&a`<label class="choice"><input type="checkbox" name="whole" checked=${k} onChange=${t=>q(t.target.checked)} />${s("past.whole")}</label>`}
      ${r&&(y.length>0||f.length>0&&u.length>0)&&a`<button type="button" id="go-back" class="primary" onClick=${j}>
        ${s(y.length?"past.restore":"past.restore.all",{n:A(v.length)})}</button>`}</div>
    <${ie} ...${V} />
    ${o.map(t=>a`<${oe} key=${t.number} release=${t} />`)}
    ${l.length>0&&a`<div class="banner warn" role="alert">${s("past.unknown",{keys:l.map(Z).join(", ")})}</div>`}
    ${b.rows.length>0&&a`<div class="scroll" tabindex="0" role="group" aria-label=${s("past.label")}><table id="then" class="sides-table">
      <thead><tr><th scope="col"><span class="unseen">${s("drafts.choose")}</span></th><th scope="col">${s("keys.key")}</th><th scope="col">${s("past.then")}</th>
        <th scope="col">${s("past.now")}</th><th scope="col">${s("past.since")}</th><th scope="col"><span class="unseen">${s("releases.see")}</span></th></tr></thead>
      <tbody>${b.rows.map(t=>a`<${$e} key=${t.key} ns=${n} row=${t} change=${t.entries[1]??L?.get(t.key)} chosen=${P.has(t.key)}
        open=${T===t.key} onChoose=${r&&(()=>R(t.key))} onOpen=${()=>N(T===t.key?"":t.key)} />`)}</tbody></table></div>`}
    <${M} ...${b} />`}export{pe as PointInTimeView};

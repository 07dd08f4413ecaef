import{useState as T,html as a}from"../vendor/ui.js";import{aa as K,ab as P,t as s,E as M,ac as R,ad as U,Z as C,z as Z,ae as z,af as F,O as W,ag as H,a3 as J,ah as Q,U as X,l as E,P as D,A as Y,ai as _,aj as ee}from"./app.js";import{e as te,f as se,c as ne,b as ae,g as oe,V as le}from"./config-ihypgkso.js";import{A as re}from"./recipients-ikjsoaop.js";import{i as ie}from"./submit-change-bujf0w3p.js";import"../vendor/diff.js";function I(n){const e=P(n);return!!(e&&"ms"in e&&e.ms>Date.now())}async function ce(n,e){const[{entries:o,unknown:r,gray:i},c]=await Promise.all([z(n,e),F(n).catch(W([]))]),$=new Set(r),p=se(o,c.filter(l=>!$.has(l.key))),h=p.every(l=>l.entries[1])?[]:await H(n);return{rows:p,unknown:r,grayThen:i,gone:new Map(h.map(l=>[l.key,l]))}}const O=({text:n,detail:e})=>a`<div class="banner warn" id="no-past" role="alert">${n}
  ${e&&a`<span class="small">${e}</span>`}</div>`,$e=({active:n,complete:e})=>a`${n.length>0&&a`<div class="banner plain" id="gray-then"><ul class="changes">${n.map(o=>a`<li key=${o.number}>
    ${s("past.gray",{n:o.number,audience:J(o.audience),keys:o.keys.join(", ")+(o.changed>o.keys.length?", …":"")})}</li>`)}</ul></div>`}
  ${!e&&a`<p class="quiet">${s("past.gray.unknown")}</p>`}`,pe=({ns:n,row:e,change:o})=>a`<td class="since">${o&&a`<a href=${`${E("config",n,e.key)}?tab=history`}>${o.author||"–"}</a>
  <span class="quiet"> ${e.entries[1]?"":s("kind.DELETE")} <${Y} ms=${o.timeMs} />${o.comment&&` · “${o.comment}”`}</span>`}</td>`;function he({ns:n,row:e,change:o,chosen:r,open:i,onChoose:c,onOpen:$}){const{differs:p,entries:h}=e;return a`<tr>
      <td>${p&&c&&a`<input type="checkbox" aria-label=${e.key} checked=${r} onChange=${c} />`}</td>
      <th scope="row"><a href=${E("config",n,e.key)}><${X} name=${e.key} /></a></th>
      <${oe} row=${e} labels=${[s("past.then"),s("past.now")]} />
      <${pe} ns=${n} row=${e} change=${p&&o} />
      <td class="row-actions"><button type="button" class="plain" aria-expanded=${String(i)} aria-label=${`${s("releases.see")} ${e.key}`} onClick=${$}>${s("releases.see")}</button></td></tr>
    ${i&&a`<tr key="open"><td colspan="6"><${le} name=${e.key} before=${h[0]??D} after=${h[1]??D} labels=${[s("past.then"),s("past.now")]} /></td></tr>`}`}function ue({ns:n,at:e,gray:o,mayWrite:r}){const i=te(I(e)?null:()=>ce(n,e),[n],[e]),{answer:c,error:$,refresh:p}=i,{rows:h=[],unknown:l=[],grayThen:V,gone:j}=c??{},[S,x]=T(new Set),[A,q]=T(""),[k,L]=T(!1),u=h.filter(t=>t.differs),f=h.filter(t=>t.entries[0]),b=K(k?f:u,[k]);if(I(e)||$?.status===400&&P(e))return a`<${O} text=${s("past.future")} />`;if($?.status===410)return a`<${O} text=${s("past.gone")} detail=${$.message} />`;if(!c)return a`<${M} ...${i} />`;const g=P(e),w=g&&"release"in g?s("past.release",{n:g.release}):R(g?.ms),y=u.filter(t=>S.has(t.key)),v=y.length?y:u,N=t=>x(d=>{const m=new Set(d);return m.delete(t)||m.add(t),m}),B=()=>ne(ae(n,v.map(({key:t,entries:d})=>[t,d[0]??null,d[1]?.version??0])).then(t=>({ns:n,title:s("past.restore.title",{ns:n,time:w}),form:{comment:s("past.comment",{time:w})},endsRollouts:v.length===u.length,steps:t,onDone:()=>{x(new Set),p()},restore:async(d,m)=>ie(await Q(n,m,d),G=>_(n,{...d,at:e,versions:ee(G)}))})));return a`<div class="row" id="past"><strong role="status">${s(f.length?u.length?"past.title":"past.equal":"past.nothing",{time:w,n:C(u.length)})}</strong>
      <span class="spacer"></span>
      ${f.length>0&&a`<label class="choice"><input type="checkbox" name="whole" checked=${k} onChange=${t=>L(t.target.checked)} />${s("past.whole")}</label>`}
      ${r&&(y.length>0||f.length>0&&u.length>0)&&a`<button type="button" id="go-back" class="primary" onClick=${B}>
        ${s(y.length?"past.restore":"past.restore.all",{n:C(v.length)})}</button>`}</div>
    <${$e} ...${V} />
    ${o.map(t=>a`<${re} key=${t.number} release=${t} />`)}
    ${l.length>0&&a`<div class="banner warn" role="alert">${s("past.unknown",{keys:l.map(Z).join(", ")})}</div>`}
    ${b.rows.length>0&&a`<div class="scroll" tabindex="0" role="group" aria-label=${s("past.label")}><table id="then" class="sides-table">
      <thead><tr><th scope="col"><span class="unseen">${s("drafts.choose")}</span></th><th scope="col">${s("keys.key")}</th><th scope="col">${s("past.then")}</th>
        <th scope="col">${s("past.now")}</th><th scope="col">${s("past.since")}</th><th scope="col"><span class="unseen">${s("releases.see")}</span></th></tr></thead>
      <tbody>${b.rows.map(t=>a`<${he} key=${t.key} ns=${n} row=${t} change=${t.entries[1]??j?.get(t.key)} chosen=${S.has(t.key)}
        open=${A===t.key} onChoose=${r&&(()=>N(t.key))} onOpen=${()=>q(A===t.key?"":t.key)} />`)}</tbody></table></div>`}
    <${U} ...${b} />`}export{ue as PointInTimeView};

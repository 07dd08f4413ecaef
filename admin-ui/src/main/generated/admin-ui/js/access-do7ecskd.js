import{html as a,useState as g,useRef as $e}from"../vendor/ui.js";import{aa as de,ad as ue,t as s,df as B,r as x,dg as me,R as pe,E,dh as _,l as R,cC as be,di as M,dj as ve,m as V,dk as ke,aL as fe,dl as ge,M as h,Z as A,cL as y,dm as U,dn as he,k as we,dp as ye,V as Ce,ap as C,j as Se,a4 as S,dq as G,dr as xe,ds as N,c2 as T,G as f,dt as Re,du as Te,dv as De,dw as Oe,au as z,a8 as j,dx as Pe,dy as qe,dz as H,dA as Ee,dB as Me,dC as Ae,dD as Ue,dE as Ne,dF as je,b5 as Ie,dG as Le,dH as Fe,dI as Be,dJ as _e,dK as Ve,dL as Ge,e as K,c1 as ze,c0 as J,dM as He,dN as Ke,dO as Je}from"./app.js";import"../vendor/diff.js";function D({title:e,columns:n,rows:t,empty:o}){const l=de(t);return t.length?a`<div class="scroll" tabindex="0" role="group" aria-label=${e}><table>
    <thead><tr>${n.map(c=>a`<th scope="col">${c?s(`access.${c}`):a`<span class="unseen">${s("access.actions")}</span>`}</th>`)}</tr></thead>
    <tbody>${l.rows.map(({key:c,cells:[$,...m]})=>a`<tr key=${c}><th scope="row">${$}</th>
      ${m.map(r=>a`<td>${r}</td>`)}</tr>`)}</tbody>
  </table></div><${ue} ...${l} />`:a`<p class="empty">${o}</p>`}const w=({name:e,of:n,danger:t,onClick:o})=>a`<button type="button" class=${t?"plain danger":"plain"}
  aria-label=${`${s(`access.${e}`)} ${n}`} onClick=${o}>${s(`access.${e}`)}</button>`,We=["admin","publisher","editor","viewer","service"],O=({role:e,given:n,children:t})=>a`<label class="choice"><input type="checkbox" name="role" value=${e} defaultChecked=${n.includes(e)} />
  <span>${t}</span></label>`;function W({all:e,given:n=[],namespaces:t=[]}){const o=t.map(({name:l})=>B(l));return a`${t.length>0&&a`<fieldset><legend>${s("access.edits.several")}</legend><div class="row namespace-roles">
      ${t.map(({name:l})=>a`<${O} key=${l} role=${B(l)} given=${n}>${l}</${O}>`)}</div></fieldset>`}
    <fieldset><legend>${s("access.roles")}</legend>${[...new Set([...e,...n])].filter(l=>!o.includes(l)).map(l=>a`
      <${O} key=${l} role=${l} given=${n}>${l} <span class="quiet">${We.includes(l)&&`– ${s(`roles.about.${l}`)}`}</span></${O}>`)}</fieldset>`}const Y=e=>[...new Set(new FormData(e).getAll("role").map(String).filter(Boolean))],Z=e=>e.length?e.map(n=>a`<span class="badge flat">${n}</span> `):"–",Ye=15,Q=1e4,Ze=60,X=["since","until"],Qe=6e4,Xe=e=>e?M(e).slice(0,16).replace(" ","T"):"",es=(e,n)=>String(Date.parse(n)+(e==="until"?Qe-1:0)),ss=e=>{e.preventDefault();const n=[...new FormData(e.target)].map(([t,o])=>[t,String(o).trim()]).filter(([,t])=>t).map(([t,o])=>[t,X.includes(t)?es(t,o):o]);location.hash=`${R("access","audit")}?${new URLSearchParams(n)}`},I=3,P=(e,n)=>n?`${n} (${e})`:e;function as({record:{target:e,targetName:n,namespace:t,keys:o=[]}}){const l=(c,$)=>a`<a href=${R("config",t,c)}>${$}</a> `;return o.length===1&&e===we(t,o[0])?a`<span class="mono">${l(o[0],e)}</span>`:a`<span class="mono">${P(e,n)}</span>
    <div class="mono">${o.slice(0,I).map(c=>l(c,c))}${o.length>I&&`+${A(o.length-I)}`}</div>`}const ee=["when","who","address","door","action","target","result"],se=e=>e.says&&e.way!=="UI"?`${e.way} (${e.says.split(" ")[0]})`:e.way||e.door,ns=({record:e})=>a`<span title=${e.says&&s("audit.says",{says:e.says})}>${se(e)}</span>`,ts=e=>[M(e.timeMs),P(e.who,e.whoName),e.from,e.door,e.action,P(e.target,e.targetName),e.detail?`${e.result}: ${e.detail}`:e.result,se(e),(e.keys??[]).map(n=>`${e.namespace}/${n}`).join(`
`)],os={csv:e=>ye([[...ee,"way","keys"].map(n=>s(`access.${n}`)),...e.map(ts)]),jsonl:ge},ls=["done","begun","refused"];function is({count:e,result:n,detail:t}){const o=ls.includes(n)?s(`outcome.${n}`):n;return[e?s("outcome.times",{n:A(e)}):o,t].filter(Boolean).join(" · ")}const ae=e=>_.includes(e)?s(`did.${e}`):e;function rs({load:e}){const[n,t]=g(!1),o=async l=>{t(!0);try{const c=await e();fe(`audit-${M(Date.now()).slice(0,10)}.${l}`,new Blob([os[l](c)])),h(s("audit.saved",{n:A(c.length)}))}catch(c){h(c.message,"bad")}t(!1)};return a`<${be} id="audit-download" icon="download" label=${s("file.save")} text=${s(n?"loading":"file.save")}
    items=${["csv","jsonl"].map(l=>({id:`audit-${l}`,name:s(`audit.${l}`),icon:"download",disabled:n,act:()=>o(l)}))} />`}function cs(){const e=x.value.query.get("who")??"",n=x.value.query.get("target")??"",t=x.value.query.get("action")??"",{since:o,until:l}=me(x.value.query),c=!!(e||n),$=async(i,u)=>{const b=[];do{const v=await ve({limit:c?Q:Math.min(i+1,Q),action:t,since:o,until:l,before:u});b.push(...v.records.filter(d=>V(e,d.who,d.whoName)&&V(n,...ke(d)))),u=v.next}while(u&&b.length<=i);return{records:b.slice(0,i),next:b.length>i?b[i-1].number:void 0}},m=pe(i=>$(Ce,i),c?Ze:Ye,[e,n,t,o,l]),r=m.answer?.records??[],p=(i,u)=>a`<time title=${y(i.timeMs)}>${u>0&&U(r[u-1].timeMs)===U(i.timeMs)?"":a`<div>${U(i.timeMs)}</div>`}${he(i.timeMs)}</time>`,k=(i,u)=>({key:i.number??i.zxid+i.target,cells:[p(i,u),P(i.who,i.whoName),i.from||"–",a`<${ns} record=${i} />`,ae(i.action),a`<${as} record=${i} />`,is(i)]});return a`
    <h2>${s("access.audit")}</h2>
    <form class="question" key=${[e,t,n,o,l].join(" ")} onSubmit=${ss}>
      <label class="field"><span>${s("access.who")}</span><input name="who" type="search" defaultValue=${e} /></label>
      <label class="field"><span>${s("access.action")}</span><select name="action">
        <option value="">${s("audit.any")}</option>
        ${_.map(i=>a`<option value=${i} selected=${i===t}>${ae(i)}</option>`)}</select></label>
      <label class="field"><span>${s("access.target")}</span>
        <input name="target" type="search" defaultValue=${n} placeholder="config:orders/pool.max" /></label>
      ${X.map(i=>a`<label class="field"><span>${s(`audit.${i}`)}</span>
        <input name=${i} type="datetime-local" defaultValue=${Xe({since:o,until:l}[i])} /></label>`)}
      <button type="submit">${s("audit.filter")}</button>
      <${rs} load=${async()=>(await $(1/0)).records} />
    </form>
    ${m.answer&&a`<${D} title=${s("access.audit")} columns=${ee} rows=${r.map(k)} empty=${s("audit.none")} />`}
    <${E} ...${m} />`}const $s=["read","write","lock","administer","backup"];function ds(){const[e,n]=g(null),{submit:t,busy:o,error:l}=C(c=>{const{who:$,verb:m,target:r}=c.target.elements;return n(null),Se(m.value,r.value.trim(),$.value.trim())},n);return a`
    <h2>${s("access.why")}</h2>
    <form class="question" onSubmit=${t} onInput=${()=>n(null)}>
      <label class="field"><span>${s("why.who")}</span><input name="who" required autocomplete="off" /></label>
      <label class="field"><span>${s("why.verb")}</span>
        <select name="verb">${$s.map(c=>a`<option value=${c}>${s(`why.${c}`)}</option>`)}</select></label>
      <label class="field"><span>${s("why.target")}</span>
        <input name="target" required autocomplete="off" placeholder="orders/pool.max" /></label>
      <button class="primary" type="submit" disabled=${o}>${s("why.ask")}</button>
    </form>
    <p class="quiet">${s("why.hint")}</p>
    <div role="status">${l?a`<div class="banner bad">${l.message}</div>`:e&&a`
      <div class="banner ${e.allowed?"ok":"bad"}"><strong>${s(e.allowed?"why.yes":"why.no")}</strong>
        <span>${e.because}</span></div>`}</div>`}const ne=["config","locks","tree","cluster"];function us({area:e,rules:n}){const t=Te(n).filter(o=>o.area===e&&o.names.length).reverse();return t.length?a`${t.map(({verb:o,names:l})=>a`<div>${s(`why.${e==="locks"&&o==="write"?"lock":o}`)}${" "}<span class="mono quiet">${l.every(Boolean)?l.join(", "):e==="cluster"?"":s("access.everything")}</span></div>`)}`:a`<span class="quiet">–</span>`}function ms({roles:e,onChanged:n}){const[t,o]=g(null),l=()=>o(null),c=()=>{l(),n()},$=async()=>{await Re(t?.role.name),h(s("roles.removed",{name:t?.role.name}))},m=r=>({key:r.name,cells:[a`<span class="whole">${r.name}</span>`,...ne.map(p=>a`<${us} area=${p} rules=${r.rules} />`),r.builtIn?a`<span class="quiet">${s("roles.fixed")}</span>`:a`<div class="row-actions">
      <${w} name="edit" of=${r.name} onClick=${()=>o({kind:"edit",role:r})} />
      ${r.name!==G&&a`<${w} name="remove" of=${r.name} danger onClick=${()=>o({kind:"remove",role:r})} />`}</div>`]});return a`
    <div class="heading"><h2>${s("access.roles")}</h2>
      <button type="button" id="new-role" onClick=${()=>o({kind:"edit"})}>${s("roles.new")}</button></div>
    <p class="quiet">${s("roles.text")}</p>
    <${D} title=${s("access.roles")} columns=${["role",...ne.map(r=>`area.${r}`),""]} rows=${e.map(m)} />
    <p class="quiet">${s("roles.anonymous")}</p>
    ${t?.kind==="edit"&&a`<${ps} role=${t.role} names=${e.map(r=>r.name)} onClose=${l} onDone=${c} />`}
    ${t?.kind==="remove"&&a`<${S} title=${s("roles.remove",{name:t.role.name})} danger
      text=${s("roles.remove.text")} go=${s("access.remove")} act=${$} onClose=${c} />`}`}function ps({role:e,names:n,onClose:t,onDone:o}){const[l,c]=g(e?.rules.join(`
`)??""),$=xe(N(l)),m=T(),r=u=>{if(!u.target.value)return;const b=`config:${u.target.value}`;c([...new Set([...N(l),`read ${b}`,`write ${b}`])].join(`
`))},{submit:p,busy:k,error:i}=C(async u=>{const b=e?.name??u.target.elements.name.value.trim();if(!e&&n.includes(b))throw new Error(s("roles.taken",{name:b}));await De(b,N(l),e?.version??0),h(s("roles.kept",{name:b}))},o);return a`<${f} small title=${e?.name??s("roles.new")} onClose=${t}>
    <form class="tight" onSubmit=${p}>
      ${e?.name===G&&a`<div class="banner warn">${s("roles.narrow")}</div>`}
      ${!e&&a`<label class="field"><span>${s("roles.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" /></label>`}
      <label class="field"><span>${s("access.edits")}</span><select name="edits" onChange=${r}>
        <option value="">–</option>${(m??[]).map(u=>a`<option value=${u.name}>${u.name}</option>`)}</select></label>
      <label class="field"><span>${s("roles.rules")}</span>
        <textarea name="rules" rows="6" class="mono" spellcheck=${!1} value=${l} onInput=${u=>c(u.target.value)}></textarea></label>
      ${$.length>0&&a`<div class="banner warn" role="status">${s("roles.unseen",{names:$.join(", ")})}</div>`}
      <p class="quiet">${s("roles.hint")}</p>
      <ul class="rules mono quiet">${["read config:orders","write config:orders/db","lock lock:orders/*","administer server"].map(u=>a`<li>${u}</li>`)}</ul>
      ${i&&a`<div class="banner bad" role="alert">${i.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${k}>${s("access.save")}</button>
      </div>
    </form>
  </${f}>`}function bs(e){const n=new FormData(e),t=c=>n.getAll(c),o=t("scope").join("").trim(),l=[...Oe(t("namespace"),t("locks")[0]==="any",o),...Y(e)];if(!l.length)throw new Error(s("tokens.roles.none"));return[...new Set(l)]}function vs({application:e,namespaces:n,roles:t,mayLockAny:o}){const[l,c]=g(null),$=o?["none","scope","any"]:["none","scope"],[m,r]=g("none"),p=l??[e.trim()].filter(v=>n.includes(v)),k=v=>c(p.includes(v)?p.filter(d=>d!==v):[...p,v]),i=v=>r(v.currentTarget.value),u=n.map(v=>a`<label key=${v} class="choice"><input type="checkbox" name="namespace" value=${v}
      checked=${p.includes(v)} onChange=${()=>k(v)} /><span>${v}</span></label>`),b=a`<label class="field"><span>${s("tokens.scope")}</span>
    <input name="scope" required pattern=".*\\S.*" autocomplete="off" placeholder="prod" /></label>`;return a`<fieldset><legend>${s("tokens.namespaces")}</legend>
      <div class="row namespace-roles">${u.length?u:s("tokens.namespaces.none")}</div></fieldset>
    <label class="field"><span>${s("nav.locks")}</span>
      <select name="locks" value=${m} onChange=${i}>
        ${$.map(v=>a`<option value=${v}>${s(`tokens.locks.${v}`)}</option>`)}</select></label>
    ${m==="scope"&&b}
    <details><summary>${s("tokens.roles.other")}</summary><${W} all=${t} /></details>`}const ks=15,fs={neverExpires:"true",unusedDays:"90",orphaned:"true"};function gs(e,n,t){const{[n]:o,...l}=e;return o?l:{...e,[n]:t}}function te({roles:e}){const n=T()?.map(d=>d.name)??[],t=z("lock","lock:").allowed,[o,l]=g({}),{answer:c,error:$,refresh:m}=j(()=>qe(o),ks,[o]),[r,p]=g(null),k=()=>p(null),i=()=>{k(),m()},u=d=>{p({kind:"made",token:d}),m()},b=async d=>{await Me(r?.token.id,d.target.elements.withTokens?.checked),h(s("tokens.revoked",{name:r?.token.name}))},v=d=>({key:d.id,cells:[d.name,a`<span class="mono">${d.id}</span>`,Z(d.roles),a`${d.madeBy}${d.makerGone&&a` <span class="badge warn">${s("tokens.gone")}</span>`}`,y(d.madeMs),a`${d.expiresMs?y(d.expiresMs):a`<span class="badge warn">${s("tokens.forever")}</span>`}
      ${d.expired&&a` <span class="badge warn">${s("tokens.expired")}</span>`}
      ${d.overlap&&a`<${ws} overlap=${d.overlap} />`}`,d.lastUsedMs?new Date(d.lastUsedMs).toISOString().slice(0,10):"–",a`<div class="row-actions">
      ${d.overlap&&a`<${w} name="endOverlap" of=${d.name} onClick=${()=>p({kind:"endOverlap",token:d})} />`}
      <${w} name="rotate" of=${d.name} onClick=${()=>p({kind:"rotate",token:d})} />
      <${w} name="revoke" of=${d.name} danger onClick=${()=>p({kind:"revoke",token:d})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.tokens")}</h2>
      <button type="button" id="new-token" onClick=${()=>p({kind:"make"})}>${s("tokens.new")}</button></div>
    <p class="quiet">${s("tokens.text")}</p>
    <fieldset id="tokens-only" class="row"><legend>${s("tokens.only")}</legend>${Object.entries(fs).map(([d,q])=>a`
      <label class="whole"><input type="checkbox" checked=${d in o} onChange=${()=>l(gs(o,d,q))} /> ${s(`tokens.only.${d}`)}</label>`)}</fieldset>
    <${E} answer=${c} error=${$} refresh=${m} />
    ${c&&a`<${D} title=${s("access.tokens")} columns=${["token","id","roles","maker","made","expires","used",""]}
      rows=${[...c.tokens].sort((d,q)=>d.name.localeCompare(q.name)).map(v)} empty=${s(Object.keys(o).length?"tokens.none.only":"tokens.none")} />`}
    ${r?.kind==="make"&&a`<${Cs} grantable=${{namespaces:n,roles:e,mayLockAny:t}} onClose=${k} onMade=${u} />`}
    ${r?.kind==="rotate"&&a`<${ys} token=${r.token} onClose=${k} onRotated=${u} />`}
    ${r?.kind==="endOverlap"&&a`<${S} title=${s("tokens.endOverlap",{name:r.token.name})} danger
      text=${s(r.token.overlap.inUse?"tokens.endOverlap.inUse":"tokens.endOverlap.text")} go=${s("access.endOverlap")}
      act=${()=>Pe(r.token.id)} onClose=${i} />`}
    ${r?.kind==="made"&&a`<${xs} token=${r.token} onClose=${k} />`}
    ${r?.kind==="revoke"&&a`<${S} title=${s("tokens.revoke",{name:r.token.name})} danger
      text=${s("tokens.revoke.text")} go=${s("access.revoke")} act=${b} onClose=${i}>
      <${hs} login=${r.token} listed=${c?.tokens??[]} /></${S}>`}`}function hs({login:e,listed:n}){const[t,o]=[e.createdTokens,e.rotatedTokens].map(l=>(l??[]).map(c=>n.find($=>$.id===c)?.name??c).join(", "));return a`${t&&a`<p>${s("tokens.surviving",{names:t})}</p>
    <label><input name="withTokens" type="checkbox" /> ${s("tokens.surviving.revoke")}</label>`}
    ${o&&a`<p>${s("tokens.surviving.rotated",{names:o})}</p>`}`}const oe=e=>e?s("tokens.days",{n:e}):s("tokens.forever");function ws({overlap:e}){const n=e.lastUsedMs?s("tokens.previous.unusedSince",{time:y(e.lastUsedMs)}):s("tokens.previous.unused");return a`<div class="quiet">${s("tokens.previous",{time:y(e.untilMs)})}</div>
    <span class=${e.inUse?"badge warn":"badge"}>${e.inUse?s("tokens.previous.inUse"):n}</span>`}function ys({token:e,onClose:n,onRotated:t}){const{submit:o,busy:l,error:c}=C($=>{const{overlap:m,life:r}=$.target.elements;return Ae(e.id,Ue(Number(m.value),r.value==="same"?null:Number(r.value)))},t);return a`<${f} small title=${s("tokens.rotate",{name:e.name})} onClose=${n}>
    <form onSubmit=${o}>
      <p>${s("tokens.rotate.text")}</p>
      <label class="field"><span>${s("tokens.overlap")}</span>
        <select name="overlap">${Ee.map($=>a`<option value=${$} selected=${$===24}>
          ${$?s("tokens.overlap.hours",{n:$}):s("tokens.overlap.none")}</option>`)}</select></label>
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life"><option value="same">${s("tokens.life.same")}</option>
          ${H.map($=>a`<option value=${$}>${oe($)}</option>`)}</select></label>
      ${c&&a`<div class="banner bad" role="alert">${c.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${l}>${s("access.rotate")}</button>
      </div>
    </form>
  </${f}>`}function Cs({grantable:e,onClose:n,onMade:t}){const[o,l]=g(""),{submit:c,busy:$,error:m}=C(r=>{const{name:p,life:k}=r.target.elements;return Ne(je(p.value,bs(r.target),Number(k.value)))},t);return a`<${f} small title=${s("tokens.new")} onClose=${n}>
    <form onSubmit=${c}>
      <label class="field"><span>${s("tokens.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" onInput=${r=>l(r.target.value)} /></label>
      <${vs} application=${o} ...${e} />
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life" defaultValue="90">${H.map(r=>a`<option value=${r} selected=${r===90}>
          ${oe(r)}</option>`)}</select></label>
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${$}>${s("create")}</button>
      </div>
    </form>
  </${f}>`}async function Ss(e){try{return await navigator.clipboard.writeText(e),!0}catch{return document.execCommand("copy")}}function xs({token:e,onClose:n}){const t=$e(null),o=async()=>{t.current.select(),h(s(await Ss(e.token)?"tokens.copied":"tokens.selected"))};return a`<${f} small title=${e.name} onClose=${n}>
    <form class="tight" method="dialog">
      <p>${s("tokens.once")}</p>
      <div class="row"><input id="token" ref=${t} class="mono" readonly aria-label=${s("access.token")} value=${e.token} />
        <button type="button" id="copy" onClick=${o}>${s("tokens.copy")}</button></div>
      ${e.overlap&&a`<p>${s("tokens.previous",{time:y(e.overlap.untilMs)})}</p>`}
      <p class="quiet">${s("tokens.use")} <code>Authorization: Bearer lk_…</code></p>
      <div class="actions"><button class="primary" type="submit">${s("tokens.done")}</button></div>
    </form>
  </${f}>`}const le=e=>e.rollouts.filter(n=>n.namespace!==void 0);function L({user:e}){if(!e?.rollouts?.length)return null;const n=e.rollouts.map(({namespace:t,number:o})=>t===void 0?s("users.rollouts.hidden"):`${t} #${o}`);return a`<p>${s("users.rollouts",{names:n.join(", ")})}</p>
    ${le(e).length>0&&a`<label><input name="abortRollouts" type="checkbox" /> ${s("users.rollouts.abort")}</label>`}`}async function F(e,n){if(!e.elements.abortRollouts?.checked)return;const t=await Promise.allSettled(le(n).map(({namespace:o,number:l})=>Ie(o,l,"abort",{})));for(const o of t)if(o.status==="rejected")throw o.reason}const Rs=15,Ts=e=>`${R("access","audit")}?who=${encodeURIComponent(e)}`;function Ds({roles:e}){T();const{answer:n,error:t,refresh:o}=j(Le,Rs),[l,c]=g(null),$=()=>c(null),m=()=>{$(),o()},r=async i=>{await Be(l?.user.name,re(i.target)),await F(i.target,l?.user),h(s("users.removed",{name:l?.user.name}))},p=i=>i.disabled?a`<span class="badge warn">${s("users.disabled")}</span>`:s(i.hasPassword?"users.active":"users.nopassword"),k=i=>({key:i.name,cells:[i.name,Z(i.roles),a`${p(i)}${i.samePerson.length>0&&a`<div class="quiet">${s("users.same",{names:i.samePerson.join(", ")})}</div>`}`,a`<div class="row-actions"><a href=${Ts(i.name)} aria-label=${s("users.did.of",{name:i.name})}>${s("users.did")}</a>
      <${w} name="edit" of=${i.name} onClick=${()=>c({kind:"edit",user:i})} />
      <${w} name="signout" of=${i.name} onClick=${()=>c({kind:"signout",user:i})} />
      <${w} name="remove" of=${i.name} danger onClick=${()=>c({kind:"remove",user:i})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.users")}</h2>
      <button type="button" id="new-user" onClick=${()=>c({kind:"edit"})}>${s("users.new")}</button></div>
    <${E} answer=${n} error=${t} refresh=${o} />
    ${n&&a`<${D} title=${s("access.users")} columns=${["user","roles","state",""]} rows=${n.users.map(k)} />`}
    ${l?.kind==="edit"&&a`<${qs} user=${l.user} names=${(n?.users??[]).map(i=>i.name)} roles=${e}
      onClose=${$} onDone=${m} />`}
    ${l?.kind==="signout"&&a`<${Os} user=${l.user} all=${n?.users??[]} onClose=${$} onDone=${m} />`}
    ${l?.kind==="remove"&&a`<${S} title=${s("users.remove",{name:l.user.name})} danger
      text=${s("users.remove.text")} go=${s("access.remove")} act=${r} onClose=${m}><${ie} tokens=${l.user.tokens} /><${L} user=${l.user} /></${S}>`}`}const ie=({tokens:e})=>e.length>0&&a`<p>${s("users.tokens",{names:e.map(n=>n.name).join(", ")})}</p>
  ${["revoke","keep"].map(n=>a`<label><input name="tokens" type="radio" value=${n} required /> ${s(`users.tokens.${n}`)}</label>`)}`,re=e=>e.elements.tokens&&e.elements.tokens.value==="revoke";function Os({user:e,all:n,onClose:t,onDone:o}){const l=n.filter(r=>[e.name,...e.samePerson].includes(r.name)).flatMap(r=>r.tokens),{submit:c,busy:$,error:m}=C(async r=>{const{disable:p}=r.target.elements,{users:k}=await Ge(e.name,{withTokens:re(r.target),disable:p.checked});await F(r.target,e),h(s("users.signedout",{names:k.map(i=>i.name).join(", ")}))},o);return a`<${f} small title=${s("users.signout",{name:[e.name,...e.samePerson].join(", ")})} onClose=${t}>
    <form onSubmit=${c}>
      <p>${s("users.signout.text")}</p>
      <label><input name="disable" type="checkbox" /> ${s("users.signout.disable")}</label>
      <${ie} tokens=${l} />
      <${L} user=${e} />
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="danger" type="submit" disabled=${$}>${s("access.signout")}</button>
      </div>
    </form>
  </${f}>`}const Ps=({user:e,names:n})=>a`<label class="field"><span>${s("users.sameas")}</span>
  <select name="same">
    <option value="" selected=${!e.samePersonAs}>${s("users.sameas.found")}</option>
    <option value=${e.name} selected=${e.samePersonAs===e.name}>${s("users.sameas.nobody")}</option>
    ${n.filter(t=>t!==e.name).map(t=>a`<option value=${t} selected=${e.samePersonAs===t}>${t}</option>`)}
  </select></label>`;function qs({user:e,names:n,roles:t,onClose:o,onDone:l}){const[c,$]=g(!e),m=T(),{submit:r,busy:p,error:k}=C(async i=>{const u=i.target,b=e?.name??u.elements.user.value.trim();if(!e&&n.includes(b))throw new Error(s("users.taken",{name:b}));await _e(b,{roles:Y(u),disabled:u.elements.disabled?.checked??!1,version:e?.version??0,...e?{samePersonAs:u.elements.same.value||null}:{},...c?{password:Ve(u)}:{}}),await F(u,e),h(s("users.kept",{name:b}))},l);return a`<${f} small title=${e?.name??s("users.new")} onClose=${o}>
    <form onSubmit=${r}>
      ${!e&&a`<label class="field"><span>${s("signin.name")}</span>
        <input name="user" required maxlength="100" autocomplete="off" autocapitalize="none" spellcheck=${!1} /></label>`}
      <${W} all=${t} given=${e?.roles} namespaces=${m??[]} />
      ${e&&a`
        <${Ps} user=${e} names=${n} />
        <label><input name="disabled" type="checkbox" defaultChecked=${e.disabled} /> ${s("users.disable")}</label>
        <${L} user=${e} />
        <label><input name="fresh" type="checkbox" checked=${c} onChange=${i=>$(i.target.checked)} />
          ${" "}${s("users.fresh")}</label>`}
      ${c&&a`<${Fe} />`}
      ${k&&a`<div class="banner bad" role="alert">${k.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${o}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${p}>${s("access.save")}</button>
      </div>
    </form>
  </${f}>`}const ce=["users","roles","tokens","why","audit"],Es=30;function Ms({shown:e}){return a`<nav class="row tabs" aria-label=${s("access.parts")}>${ce.map(n=>a`
    <a href=${R("access",n)} aria-current=${n===e?"page":void 0}>${s(`access.${n}`)}</a>`)}</nav>`}function As(){const{answer:e,error:n,refresh:t}=j(Je,Es);if(!e)return a`<${J} title=${s("nav.access")} error=${n} />`;const o=ce.find($=>$===x.value.rest[0])??"users",l=He(e.roles),c=Ke(e.roles);return a`<div class="page">
    <h1>${s("nav.access")}</h1>
    <${Ms} shown=${o} />
    ${c.length>0&&a`<div class="banner warn" id="client-port" role="status">${s("port.open",{rules:c.join(", ")})}</div>`}
    <section class="panel part">
      ${o==="users"&&a`<${Ds} roles=${l} />`}
      ${o==="roles"&&a`<${ms} roles=${e.roles} onChanged=${t} />`}
      ${o==="tokens"&&a`<${te} roles=${l} />`}
      ${o==="why"&&a`<${ds} />`}
      ${o==="audit"&&a`<${cs} />`}
    </section>
  </div>`}function Us(){const e=z("administer","server");return K.value?.signInRequired?e.allowed?a`<${As} />`:e.because?a`<div class="page"><h1>${s("nav.access")}</h1>
    <section class="panel part"><${te} roles=${K.value.roles} /></section></div>`:a`<${J} title=${s("nav.access")} />`:a`<div class="page"><h1>${s("nav.access")}</h1><${ze} /></div>`}export{Us as AccessPage};

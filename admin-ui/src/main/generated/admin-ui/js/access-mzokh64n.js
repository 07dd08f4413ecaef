import{html as a,useState as g,useRef as de}from"../vendor/ui.js";import{aa as ue,ac as me,t as s,d8 as I,r as T,d9 as pe,a8 as R,da as L,Z as M,db as B,dc as be,m as V,dd as ve,b as D,cq as ke,de as A,aJ as fe,df as ge,K as h,cC as y,dg as U,dh as he,di as we,dj as ye,dk as Ce,ao as C,j as Se,a5 as S,dl as _,dm as xe,dn as j,bW as O,dp as Te,E as f,dq as Re,dr as De,ds as Oe,at as z,L as K,dt as qe,du as Pe,dv as Ee,dw as G,dx as Me,dy as Ae,dz as Ue,dA as je,b6 as Ne,dB as Fe,dC as Ie,dD as Le,dE as Be,dF as Ve,dG as _e,f as H,bV as ze,bU as J,dH as Ke,dI as Ge,dJ as He}from"./app.js";function q({title:e,columns:t,rows:n,empty:l}){const o=ue(n);return n.length?a`<div class="scroll" tabindex="0" role="group" aria-label=${e}><table>
    <thead><tr>${t.map(r=>a`<th scope="col">${r?s(`access.${r}`):a`<span class="unseen">${s("access.actions")}</span>`}</th>`)}</tr></thead>
    <tbody>${o.rows.map(({key:r,cells:[u,...m]})=>a`<tr key=${r}><th scope="row">${u}</th>
      ${m.map(i=>a`<td>${i}</td>`)}</tr>`)}</tbody>
  </table></div><${me} ...${o} />`:a`<p class="empty">${l}</p>`}const w=({name:e,of:t,danger:n,onClick:l})=>a`<button type="button" class=${n?"plain danger":"plain"}
  aria-label=${`${s(`access.${e}`)} ${t}`} onClick=${l}>${s(`access.${e}`)}</button>`,Je=["admin","publisher","editor","viewer","service"],P=({role:e,given:t,children:n})=>a`<label class="choice"><input type="checkbox" name="role" value=${e} defaultChecked=${t.includes(e)} />
  <span>${n}</span></label>`;function W({all:e,given:t=[],namespaces:n=[]}){const l=n.map(({name:o})=>I(o));return a`${n.length>0&&a`<fieldset><legend>${s("access.edits.several")}</legend><div class="row namespace-roles">
      ${n.map(({name:o})=>a`<${P} key=${o} role=${I(o)} given=${t}>${o}</${P}>`)}</div></fieldset>`}
    <fieldset><legend>${s("access.roles")}</legend>${[...new Set([...e,...t])].filter(o=>!l.includes(o)).map(o=>a`
      <${P} key=${o} role=${o} given=${t}>${o} <span class="quiet">${Je.includes(o)&&`– ${s(`roles.about.${o}`)}`}</span></${P}>`)}</fieldset>`}const Y=e=>[...new Set(new FormData(e).getAll("role").map(String).filter(Boolean))],Z=e=>e.length?e.map(t=>a`<span class="badge flat">${t}</span> `):"–",We=15,E=500,Q=1e4,X=60,ee=["since","until"],Ye=6e4,Ze=e=>e?A(e).slice(0,16).replace(" ","T"):"",Qe=(e,t)=>String(Date.parse(t)+(e==="until"?Ye-1:0)),Xe=e=>{e.preventDefault();const t=[...new FormData(e.target)].map(([n,l])=>[n,String(l).trim()]).filter(([,n])=>n).map(([n,l])=>[n,ee.includes(n)?Qe(n,l):l]);location.hash=`${D("access","audit")}?${new URLSearchParams(t)}`};function es({target:e}){const t=we(e);return t?a`<a class="mono" href=${D("config",...t)}>${e}</a>`:a`<span class="mono">${e}</span>`}const se=["when","who","address","door","action","target","result"],ae=e=>e.says&&e.way!=="UI"?`${e.way} (${e.says.split(" ")[0]})`:e.way||e.door,ss=({record:e})=>a`<span title=${e.says&&s("audit.says",{says:e.says})}>${ae(e)}</span>`,as={csv:e=>ye([[...se,"way"].map(t=>s(`access.${t}`)),...e.map(t=>[A(t.timeMs),t.who,t.from,t.door,t.action,t.target,ts(t),ae(t)])]),jsonl:ge},ts=e=>e.detail?`${e.result}: ${e.detail}`:e.result,ns=["done","refused"],os=(e,t)=>e&&["none","true"].includes(t)?s(`detail.${t}`):e.endsWith("Ms")?t.replace(/^\d{1,15}\b/,n=>y(Number(n))):t,ls=e=>Ce(e).map(({field:t,values:n})=>[t&&s(`detail.${t}`),n.map(l=>os(t,l)).join(" → ")].filter(Boolean).join(" ")).join(", ");function is({record:e}){const[,t]=/^refused (\d+) times$/.exec(e.result)??[];return a`<span title=${e.detail}>${t?s("outcome.times",{n:M(Number(t))}):ns.includes(e.result)?s(`outcome.${e.result}`):e.result}${e.detail&&` · ${ls(e.detail)}`}</span>`}const te=e=>L.includes(e)?s(`did.${e}`):e;function rs({load:e}){const[t,n]=g(!1),l=async o=>{n(!0);try{const r=await e();fe(`audit-${A(Date.now()).slice(0,10)}.${o}`,new Blob([as[o](r)])),h(s("audit.saved",{n:M(r.length)}))}catch(r){h(r.message,"bad")}n(!1)};return a`<${ke} id="audit-download" icon="download" label=${s("file.save")} text=${s(t?"loading":"file.save")}
    items=${["csv","jsonl"].map(o=>({id:`audit-${o}`,name:s(`audit.${o}`),icon:"download",disabled:t,act:()=>l(o)}))} />`}function cs(){const{answer:e}=R(()=>B({}),X),t=new Map(e?.tokens.map(n=>[`token ${n.id}`,n.name]));return n=>t.get(n.who)??n.who}function $s(){const e=T.value.query.get("who")??"",t=T.value.query.get("target")??"",n=T.value.query.get("action")??"",{since:l,until:o}=pe(T.value.query),r=!!(e||t||n||l||o),u=cs(),m=({records:c})=>c.filter($=>V(e,$.who,u($))&&ve($).some(x=>V(t,x))),i=c=>be({limit:c,action:n,since:l,until:o}),{answer:p,error:v}=R(()=>i(r?Q:E),r?X:We,[r,n,l,o]),d=p&&m(p).slice(0,E),b=(c,$)=>a`<time title=${y(c.timeMs)}>${$>0&&U(d[$-1].timeMs)===U(c.timeMs)?"":a`<div>${U(c.timeMs)}</div>`}${he(c.timeMs)}</time>`,k=(c,$)=>({key:c.number??c.zxid+c.target,cells:[b(c,$),a`<span title=${c.who}>${u(c)}</span>`,c.from||"–",a`<${ss} record=${c} />`,te(c.action),a`<${es} target=${c.target} />`,a`<${is} record=${c} />`]});return a`
    <h2>${s("access.audit")}</h2>
    <form class="question" key=${[e,n,t,l,o].join(" ")} onSubmit=${Xe}>
      <label class="field"><span>${s("access.who")}</span><input name="who" type="search" defaultValue=${e} /></label>
      <label class="field"><span>${s("access.action")}</span><select name="action">
        <option value="">${s("audit.any")}</option>
        ${L.map(c=>a`<option value=${c} selected=${c===n}>${te(c)}</option>`)}</select></label>
      <label class="field"><span>${s("access.target")}</span>
        <input name="target" type="search" defaultValue=${t} placeholder="config:orders/pool.max" /></label>
      ${ee.map(c=>a`<label class="field"><span>${s(`audit.${c}`)}</span>
        <input name=${c} type="datetime-local" defaultValue=${Ze({since:l,until:o}[c])} /></label>`)}
      <button type="submit">${s("audit.filter")}</button>
      <${rs} load=${async()=>m(await i(Q))} />
    </form>
    ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
    ${p&&a`<${q} title=${s("access.audit")} columns=${se} rows=${d.map(k)} empty=${s("audit.none")} />`}
    ${d?.length===E&&a`<p class="quiet">${s("audit.cut",{n:M(E)})}</p>`}`}const ds=["read","write","lock","administer"];function us(){const[e,t]=g(null),{submit:n,busy:l,error:o}=C(r=>{const{who:u,verb:m,target:i}=r.target.elements;return t(null),Se(m.value,i.value.trim(),u.value.trim())},t);return a`
    <h2>${s("access.why")}</h2>
    <form class="question" onSubmit=${n}>
      <label class="field"><span>${s("why.who")}</span><input name="who" required autocomplete="off" /></label>
      <label class="field"><span>${s("why.verb")}</span>
        <select name="verb">${ds.map(r=>a`<option value=${r}>${s(`why.${r}`)}</option>`)}</select></label>
      <label class="field"><span>${s("why.target")}</span>
        <input name="target" required autocomplete="off" placeholder="orders/pool.max" /></label>
      <button class="primary" type="submit" disabled=${l}>${s("why.ask")}</button>
    </form>
    <p class="quiet">${s("why.hint")}</p>
    <div role="status">${o?a`<div class="banner bad">${o.message}</div>`:e&&a`
      <div class="banner ${e.allowed?"ok":"bad"}"><strong>${s(e.allowed?"why.yes":"why.no")}</strong>
        <span>${e.because}</span></div>`}</div>`}const ne=["config","locks","tree","cluster"];function ms({area:e,rules:t}){const n=De(t).filter(l=>l.area===e&&l.names.length).reverse();return n.length?a`${n.map(({verb:l,names:o})=>a`<div>${s(`why.${e==="locks"&&l==="write"?"lock":l}`)}${" "}<span class="mono quiet">${o.every(Boolean)?o.join(", "):e==="cluster"?"":s("access.everything")}</span></div>`)}`:a`<span class="quiet">–</span>`}function ps({roles:e,onChanged:t}){const[n,l]=g(null),o=()=>l(null),r=()=>{o(),t()},u=async()=>{await Re(n?.role.name),h(s("roles.removed",{name:n?.role.name}))},m=i=>({key:i.name,cells:[a`<span class="whole">${i.name}</span>`,...ne.map(p=>a`<${ms} area=${p} rules=${i.rules} />`),i.builtIn?a`<span class="quiet">${s("roles.fixed")}</span>`:a`<div class="row-actions">
      <${w} name="edit" of=${i.name} onClick=${()=>l({kind:"edit",role:i})} />
      ${i.name!==_&&a`<${w} name="remove" of=${i.name} danger onClick=${()=>l({kind:"remove",role:i})} />`}</div>`]});return a`
    <div class="heading"><h2>${s("access.roles")}</h2>
      <button type="button" id="new-role" onClick=${()=>l({kind:"edit"})}>${s("roles.new")}</button></div>
    <p class="quiet">${s("roles.text")}</p>
    <${q} title=${s("access.roles")} columns=${["role",...ne.map(i=>`area.${i}`),""]} rows=${e.map(m)} />
    <p class="quiet">${s("roles.anonymous")}</p>
    ${n?.kind==="edit"&&a`<${bs} role=${n.role} names=${e.map(i=>i.name)} onClose=${o} onDone=${r} />`}
    ${n?.kind==="remove"&&a`<${S} title=${s("roles.remove",{name:n.role.name})} danger
      text=${s("roles.remove.text")} go=${s("access.remove")} act=${u} onClose=${r} />`}`}function bs({role:e,names:t,onClose:n,onDone:l}){const[o,r]=g(e?.rules.join(`
`)??""),u=xe(j(o)),m=O(),i=b=>{if(!b.target.value)return;const k=`config:${b.target.value}`;r([...new Set([...j(o),`read ${k}`,`write ${k}`])].join(`
`))},{submit:p,busy:v,error:d}=C(async b=>{const k=e?.name??b.target.elements.name.value.trim();if(!e&&t.includes(k))throw new Error(s("roles.taken",{name:k}));await Te(k,j(o),e?.version??0),h(s("roles.kept",{name:k}))},l);return a`<${f} small title=${e?.name??s("roles.new")} onClose=${n}>
    <form class="tight" onSubmit=${p}>
      ${e?.name===_&&a`<div class="banner warn">${s("roles.narrow")}</div>`}
      ${!e&&a`<label class="field"><span>${s("roles.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" /></label>`}
      <label class="field"><span>${s("access.edits")}</span><select name="edits" onChange=${i}>
        <option value="">–</option>${(m??[]).map(b=>a`<option value=${b.name}>${b.name}</option>`)}</select></label>
      <label class="field"><span>${s("roles.rules")}</span>
        <textarea name="rules" rows="6" class="mono" spellcheck=${!1} value=${o} onInput=${b=>r(b.target.value)}></textarea></label>
      ${u.length>0&&a`<div class="banner warn" role="status">${s("roles.unseen",{names:u.join(", ")})}</div>`}
      <p class="quiet">${s("roles.hint")}</p>
      <ul class="rules mono quiet">${["read config:orders","write config:orders/db","lock lock:orders/*","administer server"].map(b=>a`<li>${b}</li>`)}</ul>
      ${d&&a`<div class="banner bad" role="alert">${d.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${v}>${s("access.save")}</button>
      </div>
    </form>
  </${f}>`}function vs(e){const t=new FormData(e),n=r=>t.getAll(r),l=n("scope").join("").trim(),o=[...Oe(n("namespace"),n("locks")[0]==="any",l),...Y(e)];if(!o.length)throw new Error(s("tokens.roles.none"));return[...new Set(o)]}function ks({application:e,namespaces:t,roles:n,mayLockAny:l}){const[o,r]=g(null),u=l?["none","scope","any"]:["none","scope"],[m,i]=g("none"),p=o??[e.trim()].filter(c=>t.includes(c)),v=c=>r(p.includes(c)?p.filter($=>$!==c):[...p,c]),d=c=>i(c.currentTarget.value),b=t.map(c=>a`<label key=${c} class="choice"><input type="checkbox" name="namespace" value=${c}
      checked=${p.includes(c)} onChange=${()=>v(c)} /><span>${c}</span></label>`),k=a`<label class="field"><span>${s("tokens.scope")}</span>
    <input name="scope" required pattern=".*\\S.*" autocomplete="off" placeholder="prod" /></label>`;return a`<fieldset><legend>${s("tokens.namespaces")}</legend>
      <div class="row namespace-roles">${b.length?b:s("tokens.namespaces.none")}</div></fieldset>
    <label class="field"><span>${s("nav.locks")}</span>
      <select name="locks" value=${m} onChange=${d}>
        ${u.map(c=>a`<option value=${c}>${s(`tokens.locks.${c}`)}</option>`)}</select></label>
    ${m==="scope"&&k}
    <details><summary>${s("tokens.roles.other")}</summary><${W} all=${n} /></details>`}const fs=15,gs={neverExpires:"true",unusedDays:"90",orphaned:"true"};function hs(e,t,n){const{[t]:l,...o}=e;return l?o:{...e,[t]:n}}function oe({roles:e}){const t=O()?.map($=>$.name)??[],n=z("lock","lock:").allowed,[l,o]=g({}),{answer:r,error:u,refresh:m}=R(()=>B(l),fs,[l]),[i,p]=g(null),v=()=>p(null),d=()=>{v(),m()},b=$=>{p({kind:"made",token:$}),m()},k=async $=>{await je(i?.token.id,$.target.elements.withTokens?.checked),h(s("tokens.revoked",{name:i?.token.name}))},c=$=>({key:$.id,cells:[$.name,a`<span class="mono">${$.id}</span>`,Z($.roles),a`${$.madeBy}${$.makerGone&&a` <span class="badge warn">${s("tokens.gone")}</span>`}`,y($.madeMs),a`${$.expiresMs?y($.expiresMs):a`<span class="badge warn">${s("tokens.forever")}</span>`}
      ${$.expired&&a` <span class="badge warn">${s("tokens.expired")}</span>`}
      ${$.overlap&&a`<${ys} overlap=${$.overlap} />`}`,$.lastUsedMs?new Date($.lastUsedMs).toISOString().slice(0,10):"–",a`<div class="row-actions">
      ${$.overlap&&a`<${w} name="endOverlap" of=${$.name} onClick=${()=>p({kind:"endOverlap",token:$})} />`}
      <${w} name="rotate" of=${$.name} onClick=${()=>p({kind:"rotate",token:$})} />
      <${w} name="revoke" of=${$.name} danger onClick=${()=>p({kind:"revoke",token:$})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.tokens")}</h2>
      <button type="button" id="new-token" onClick=${()=>p({kind:"make"})}>${s("tokens.new")}</button></div>
    <p class="quiet">${s("tokens.text")}</p>
    <fieldset id="tokens-only" class="row"><legend>${s("tokens.only")}</legend>${Object.entries(gs).map(([$,x])=>a`
      <label class="whole"><input type="checkbox" checked=${$ in l} onChange=${()=>o(hs(l,$,x))} /> ${s(`tokens.only.${$}`)}</label>`)}</fieldset>
    <${K} answer=${r} error=${u} refresh=${m} />
    ${r&&a`<${q} title=${s("access.tokens")} columns=${["token","id","roles","maker","made","expires","used",""]}
      rows=${[...r.tokens].sort(($,x)=>$.name.localeCompare(x.name)).map(c)} empty=${s(Object.keys(l).length?"tokens.none.only":"tokens.none")} />`}
    ${i?.kind==="make"&&a`<${Ss} grantable=${{namespaces:t,roles:e,mayLockAny:n}} onClose=${v} onMade=${b} />`}
    ${i?.kind==="rotate"&&a`<${Cs} token=${i.token} onClose=${v} onRotated=${b} />`}
    ${i?.kind==="endOverlap"&&a`<${S} title=${s("tokens.endOverlap",{name:i.token.name})} danger
      text=${s(i.token.overlap.inUse?"tokens.endOverlap.inUse":"tokens.endOverlap.text")} go=${s("access.endOverlap")}
      act=${()=>qe(i.token.id)} onClose=${d} />`}
    ${i?.kind==="made"&&a`<${Ts} token=${i.token} onClose=${v} />`}
    ${i?.kind==="revoke"&&a`<${S} title=${s("tokens.revoke",{name:i.token.name})} danger
      text=${s("tokens.revoke.text")} go=${s("access.revoke")} act=${k} onClose=${d}>
      <${ws} login=${i.token} listed=${r?.tokens??[]} /></${S}>`}`}function ws({login:e,listed:t}){const[n,l]=[e.createdTokens,e.rotatedTokens].map(o=>(o??[]).map(r=>t.find(u=>u.id===r)?.name??r).join(", "));return a`${n&&a`<p>${s("tokens.surviving",{names:n})}</p>
    <label><input name="withTokens" type="checkbox" /> ${s("tokens.surviving.revoke")}</label>`}
    ${l&&a`<p>${s("tokens.surviving.rotated",{names:l})}</p>`}`}const le=e=>e?s("tokens.days",{n:e}):s("tokens.forever");function ys({overlap:e}){const t=e.lastUsedMs?s("tokens.previous.unusedSince",{time:y(e.lastUsedMs)}):s("tokens.previous.unused");return a`<div class="quiet">${s("tokens.previous",{time:y(e.untilMs)})}</div>
    <span class=${e.inUse?"badge warn":"badge"}>${e.inUse?s("tokens.previous.inUse"):t}</span>`}function Cs({token:e,onClose:t,onRotated:n}){const{submit:l,busy:o,error:r}=C(u=>{const{overlap:m,life:i}=u.target.elements;return Me(e.id,Ae(Number(m.value),i.value==="same"?null:Number(i.value)))},n);return a`<${f} small title=${s("tokens.rotate",{name:e.name})} onClose=${t}>
    <form onSubmit=${l}>
      <p>${s("tokens.rotate.text")}</p>
      <label class="field"><span>${s("tokens.overlap")}</span>
        <select name="overlap">${Ue.map(u=>a`<option value=${u} selected=${u===24}>
          ${u?s("tokens.overlap.hours",{n:u}):s("tokens.overlap.none")}</option>`)}</select></label>
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life"><option value="same">${s("tokens.life.same")}</option>
          ${G.map(u=>a`<option value=${u}>${le(u)}</option>`)}</select></label>
      ${r&&a`<div class="banner bad" role="alert">${r.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${o}>${s("access.rotate")}</button>
      </div>
    </form>
  </${f}>`}function Ss({grantable:e,onClose:t,onMade:n}){const[l,o]=g(""),{submit:r,busy:u,error:m}=C(i=>{const{name:p,life:v}=i.target.elements;return Pe(Ee(p.value,vs(i.target),Number(v.value)))},n);return a`<${f} small title=${s("tokens.new")} onClose=${t}>
    <form onSubmit=${r}>
      <label class="field"><span>${s("tokens.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" onInput=${i=>o(i.target.value)} /></label>
      <${ks} application=${l} ...${e} />
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life" defaultValue="90">${G.map(i=>a`<option value=${i} selected=${i===90}>
          ${le(i)}</option>`)}</select></label>
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${u}>${s("create")}</button>
      </div>
    </form>
  </${f}>`}async function xs(e){try{return await navigator.clipboard.writeText(e),!0}catch{return document.execCommand("copy")}}function Ts({token:e,onClose:t}){const n=de(null),l=async()=>{n.current.select(),h(s(await xs(e.token)?"tokens.copied":"tokens.selected"))};return a`<${f} small title=${e.name} onClose=${t}>
    <form class="tight" method="dialog">
      <p>${s("tokens.once")}</p>
      <div class="row"><input id="token" ref=${n} class="mono" readonly aria-label=${s("access.token")} value=${e.token} />
        <button type="button" id="copy" onClick=${l}>${s("tokens.copy")}</button></div>
      ${e.overlap&&a`<p>${s("tokens.previous",{time:y(e.overlap.untilMs)})}</p>`}
      <p class="quiet">${s("tokens.use")} <code>Authorization: Bearer lk_…</code></p>
      <div class="actions"><button class="primary" type="submit">${s("tokens.done")}</button></div>
    </form>
  </${f}>`}const ie=e=>e.rollouts.filter(t=>t.namespace!==void 0);function N({user:e}){if(!e?.rollouts?.length)return null;const t=e.rollouts.map(({namespace:n,number:l})=>n===void 0?s("users.rollouts.hidden"):`${n} #${l}`);return a`<p>${s("users.rollouts",{names:t.join(", ")})}</p>
    ${ie(e).length>0&&a`<label><input name="abortRollouts" type="checkbox" /> ${s("users.rollouts.abort")}</label>`}`}async function F(e,t){if(!e.elements.abortRollouts?.checked)return;const n=await Promise.allSettled(ie(t).map(({namespace:l,number:o})=>Ne(l,o,"abort",{})));for(const l of n)if(l.status==="rejected")throw l.reason}const Rs=15,Ds=e=>`${D("access","audit")}?who=${encodeURIComponent(e)}`;function Os({roles:e}){O();const{answer:t,error:n,refresh:l}=R(Fe,Rs),[o,r]=g(null),u=()=>r(null),m=()=>{u(),l()},i=async d=>{await _e(o?.user.name,ce(d.target)),await F(d.target,o?.user),h(s("users.removed",{name:o?.user.name}))},p=d=>d.disabled?a`<span class="badge warn">${s("users.disabled")}</span>`:s(d.hasPassword?"users.active":"users.nopassword"),v=d=>({key:d.name,cells:[d.name,Z(d.roles),a`${p(d)}${d.samePerson.length>0&&a`<div class="quiet">${s("users.same",{names:d.samePerson.join(", ")})}</div>`}`,a`<div class="row-actions"><a href=${Ds(d.name)} aria-label=${s("users.did.of",{name:d.name})}>${s("users.did")}</a>
      <${w} name="edit" of=${d.name} onClick=${()=>r({kind:"edit",user:d})} />
      <${w} name="signout" of=${d.name} onClick=${()=>r({kind:"signout",user:d})} />
      <${w} name="remove" of=${d.name} danger onClick=${()=>r({kind:"remove",user:d})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.users")}</h2>
      <button type="button" id="new-user" onClick=${()=>r({kind:"edit"})}>${s("users.new")}</button></div>
    <${K} answer=${t} error=${n} refresh=${l} />
    ${t&&a`<${q} title=${s("access.users")} columns=${["user","roles","state",""]} rows=${t.users.map(v)} />`}
    ${o?.kind==="edit"&&a`<${Es} user=${o.user} names=${(t?.users??[]).map(d=>d.name)} roles=${e}
      onClose=${u} onDone=${m} />`}
    ${o?.kind==="signout"&&a`<${qs} user=${o.user} all=${t?.users??[]} onClose=${u} onDone=${m} />`}
    ${o?.kind==="remove"&&a`<${S} title=${s("users.remove",{name:o.user.name})} danger
      text=${s("users.remove.text")} go=${s("access.remove")} act=${i} onClose=${m}><${re} tokens=${o.user.tokens} /><${N} user=${o.user} /></${S}>`}`}const re=({tokens:e})=>e.length>0&&a`<p>${s("users.tokens",{names:e.map(t=>t.name).join(", ")})}</p>
  ${["revoke","keep"].map(t=>a`<label><input name="tokens" type="radio" value=${t} required /> ${s(`users.tokens.${t}`)}</label>`)}`,ce=e=>e.elements.tokens&&e.elements.tokens.value==="revoke";function qs({user:e,all:t,onClose:n,onDone:l}){const o=t.filter(i=>[e.name,...e.samePerson].includes(i.name)).flatMap(i=>i.tokens),{submit:r,busy:u,error:m}=C(async i=>{const{disable:p}=i.target.elements,{users:v}=await Ve(e.name,{withTokens:ce(i.target),disable:p.checked});await F(i.target,e),h(s("users.signedout",{names:v.map(d=>d.name).join(", ")}))},l);return a`<${f} small title=${s("users.signout",{name:[e.name,...e.samePerson].join(", ")})} onClose=${n}>
    <form onSubmit=${r}>
      <p>${s("users.signout.text")}</p>
      <label><input name="disable" type="checkbox" /> ${s("users.signout.disable")}</label>
      <${re} tokens=${o} />
      <${N} user=${e} />
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="danger" type="submit" disabled=${u}>${s("access.signout")}</button>
      </div>
    </form>
  </${f}>`}const Ps=({user:e,names:t})=>a`<label class="field"><span>${s("users.sameas")}</span>
  <select name="same">
    <option value="" selected=${!e.samePersonAs}>${s("users.sameas.found")}</option>
    <option value=${e.name} selected=${e.samePersonAs===e.name}>${s("users.sameas.nobody")}</option>
    ${t.filter(n=>n!==e.name).map(n=>a`<option value=${n} selected=${e.samePersonAs===n}>${n}</option>`)}
  </select></label>`;function Es({user:e,names:t,roles:n,onClose:l,onDone:o}){const[r,u]=g(!e),m=O(),{submit:i,busy:p,error:v}=C(async d=>{const b=d.target,k=e?.name??b.elements.user.value.trim();if(!e&&t.includes(k))throw new Error(s("users.taken",{name:k}));await Ie(k,{roles:Y(b),disabled:b.elements.disabled?.checked??!1,version:e?.version??0,...e?{samePersonAs:b.elements.same.value||null}:{},...r?{password:Le(b)}:{}}),await F(b,e),h(s("users.kept",{name:k}))},o);return a`<${f} small title=${e?.name??s("users.new")} onClose=${l}>
    <form onSubmit=${i}>
      ${!e&&a`<label class="field"><span>${s("signin.name")}</span>
        <input name="user" required maxlength="100" autocomplete="off" autocapitalize="none" spellcheck=${!1} /></label>`}
      <${W} all=${n} given=${e?.roles} namespaces=${m??[]} />
      ${e&&a`
        <${Ps} user=${e} names=${t} />
        <label><input name="disabled" type="checkbox" defaultChecked=${e.disabled} /> ${s("users.disable")}</label>
        <${N} user=${e} />
        <label><input name="fresh" type="checkbox" checked=${r} onChange=${d=>u(d.target.checked)} />
          ${" "}${s("users.fresh")}</label>`}
      ${r&&a`<${Be} />`}
      ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${l}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${p}>${s("access.save")}</button>
      </div>
    </form>
  </${f}>`}const $e=["users","roles","tokens","why","audit"],Ms=30;function As({shown:e}){return a`<nav class="row tabs" aria-label=${s("access.parts")}>${$e.map(t=>a`
    <a href=${D("access",t)} aria-current=${t===e?"page":void 0}>${s(`access.${t}`)}</a>`)}</nav>`}function Us(){const{answer:e,error:t,refresh:n}=R(Ke,Ms);if(!e)return a`<${J} title=${s("nav.access")} error=${t} />`;const l=$e.find(u=>u===T.value.rest[0])??"users",o=Ge(e.roles),r=He(e.roles);return a`<div class="page">
    <h1>${s("nav.access")}</h1>
    <${As} shown=${l} />
    ${r.length>0&&a`<div class="banner warn" id="client-port" role="status">${s("port.open",{rules:r.join(", ")})}</div>`}
    <section class="panel part">
      ${l==="users"&&a`<${Os} roles=${o} />`}
      ${l==="roles"&&a`<${ps} roles=${e.roles} onChanged=${n} />`}
      ${l==="tokens"&&a`<${oe} roles=${o} />`}
      ${l==="why"&&a`<${us} />`}
      ${l==="audit"&&a`<${$s} />`}
    </section>
  </div>`}function js(){const e=z("administer","server");return H.value?.signInRequired?e.allowed?a`<${Us} />`:e.because?a`<div class="page"><h1>${s("nav.access")}</h1>
    <section class="panel part"><${oe} roles=${H.value.roles} /></section></div>`:a`<${J} title=${s("nav.access")} />`:a`<div class="page"><h1>${s("nav.access")}</h1><${ze} /></div>`}export{js as AccessPage};

import{html as a,useState as h,useRef as ie}from"../vendor/ui.js";import{t as s,bQ as I,j as x,bR as re,c as T,bS as L,a as P,bT as B,bU as ce,bA as _,bV as $e,l as R,aU as de,bW as M,bX as ue,bY as me,W as k,bl as y,bZ as U,b_ as pe,b$ as be,c0 as ve,c1 as fe,T as S,c2 as ke,P as C,c3 as E,c4 as ge,c5 as A,a2 as N,c6 as he,X as f,c7 as we,c8 as ye,c9 as Ce,ca as Se,cb as xe,cc as V,cd as Te,ce as Re,cf as Oe,cg as De,ch as qe,ci as Pe,cj as Me,ck as Ue,cl as Ee,cm as Ae,cn as Ne,M as je,aw as W,a0 as Fe,$ as z,co as Ie,cp as Le,cq as Be}from"./app.js";function O({title:e,columns:t,rows:n,empty:l}){return n.length?a`<div class="scroll" tabindex="0" role="group" aria-label=${e}><table>
    <thead><tr>${t.map(o=>a`<th scope="col">${o?s(`access.${o}`):a`<span class="unseen">${s("access.actions")}</span>`}</th>`)}</tr></thead>
    <tbody>${n.map(({key:o,cells:[r,...i]})=>a`<tr key=${o}><th scope="row">${r}</th>
      ${i.map(m=>a`<td>${m}</td>`)}</tr>`)}</tbody>
  </table></div>`:a`<p class="empty">${l}</p>`}const w=({name:e,of:t,danger:n,onClick:l})=>a`<button type="button" class=${n?"plain danger":"plain"}
  aria-label=${`${s(`access.${e}`)} ${t}`} onClick=${l}>${s(`access.${e}`)}</button>`,_e=["admin","publisher","editor","viewer","service"],D=({role:e,given:t,children:n})=>a`<label class="choice"><input type="checkbox" name="role" value=${e} defaultChecked=${t.includes(e)} />
  <span>${n}</span></label>`;function G({all:e,given:t=[],namespaces:n=[]}){const l=n.map(({name:o})=>I(o));return a`${n.length>0&&a`<fieldset><legend>${s("access.edits.several")}</legend><div class="row namespace-roles">
      ${n.map(({name:o})=>a`<${D} key=${o} role=${I(o)} given=${t}>${o}</${D}>`)}</div></fieldset>`}
    <fieldset><legend>${s("access.roles")}</legend>${[...new Set([...e,...t])].filter(o=>!l.includes(o)).map(o=>a`
      <${D} key=${o} role=${o} given=${t}>${o} <span class="quiet">${_e.includes(o)&&`– ${s(`roles.about.${o}`)}`}</span></${D}>`)}</fieldset>`}const K=e=>[...new Set(new FormData(e).getAll("role").map(String).filter(Boolean))],H=e=>e.length?e.map(t=>a`<span class="badge flat">${t}</span> `):"–",Ve=15,q=500,X=1e4,Y=60,J=["since","until"],We=6e4,ze=e=>e?M(e).slice(0,16).replace(" ","T"):"",Ge=(e,t)=>String(Date.parse(t)+(e==="until"?We-1:0)),Ke=e=>{e.preventDefault();const t=[...new FormData(e.target)].map(([n,l])=>[n,String(l).trim()]).filter(([,n])=>n).map(([n,l])=>[n,J.includes(n)?Ge(n,l):l]);location.hash=`${R("access","audit")}?${new URLSearchParams(t)}`};function He({target:e}){const t=be(e);return t?a`<a class="mono" href=${R("config",...t)}>${e}</a>`:a`<span class="mono">${e}</span>`}const Q=["when","who","address","door","action","target","result"],Z=e=>e.says&&e.way!=="UI"?`${e.way} (${e.says.split(" ")[0]})`:e.way||e.door,Xe=({record:e})=>a`<span title=${e.says&&s("audit.says",{says:e.says})}>${Z(e)}</span>`,Ye={csv:e=>ve([[...Q,"way"].map(t=>s(`access.${t}`)),...e.map(t=>[M(t.timeMs),t.who,t.from,t.door,t.action,t.target,Je(t),Z(t)])]),jsonl:me},Je=e=>e.detail?`${e.result}: ${e.detail}`:e.result,Qe=["done","refused"],Ze=(e,t)=>e&&["none","true"].includes(t)?s(`detail.${t}`):e.endsWith("Ms")?t.replace(/^\d{1,15}\b/,n=>y(Number(n))):t,es=e=>fe(e).map(({field:t,values:n})=>[t&&s(`detail.${t}`),n.map(l=>Ze(t,l)).join(" → ")].filter(Boolean).join(" ")).join(", ");function ss({record:e}){const[,t]=/^refused (\d+) times$/.exec(e.result)??[];return a`<span title=${e.detail}>${t?s("outcome.times",{n:P(Number(t))}):Qe.includes(e.result)?s(`outcome.${e.result}`):e.result}${e.detail&&` · ${es(e.detail)}`}</span>`}const ee=e=>L.includes(e)?s(`did.${e}`):e;function as({load:e}){const[t,n]=h(!1),l=async o=>{n(!0);try{const r=await e();ue(`audit-${M(Date.now()).slice(0,10)}.${o}`,new Blob([Ye[o](r)])),k(s("audit.saved",{n:P(r.length)}))}catch(r){k(r.message,"bad")}n(!1)};return a`<${de} id="audit-download" icon="download" label=${s("file.save")} text=${s(t?"loading":"file.save")}
    items=${["csv","jsonl"].map(o=>({id:`audit-${o}`,name:s(`audit.${o}`),icon:"download",disabled:t,act:()=>l(o)}))} />`}function ts(){const{answer:e}=T(()=>B({}),Y),t=new Map(e?.tokens.map(n=>[`token ${n.id}`,n.name]));return n=>t.get(n.who)??n.who}function ns(){const e=x.value.query.get("who")??"",t=x.value.query.get("target")??"",n=x.value.query.get("action")??"",{since:l,until:o}=re(x.value.query),r=!!(e||t||n||l||o),i=ts(),m=({records:u})=>u.filter(g=>_(e,g.who,i(g))&&$e(g).some(le=>_(t,le))),$=u=>ce({limit:u,action:n,since:l,until:o}),{answer:b,error:v}=T(()=>$(r?X:q),r?Y:Ve,[r,n,l,o]),d=b&&m(b).slice(0,q),p=(u,g)=>a`<time title=${y(u.timeMs)}>${g>0&&U(d[g-1].timeMs)===U(u.timeMs)?"":a`<div>${U(u.timeMs)}</div>`}${pe(u.timeMs)}</time>`,c=(u,g)=>({key:u.number??u.zxid+u.target,cells:[p(u,g),a`<span title=${u.who}>${i(u)}</span>`,u.from||"–",a`<${Xe} record=${u} />`,ee(u.action),a`<${He} target=${u.target} />`,a`<${ss} record=${u} />`]});return a`
    <h2>${s("access.audit")}</h2>
    <form class="question" key=${[e,n,t,l,o].join(" ")} onSubmit=${Ke}>
      <label class="field"><span>${s("access.who")}</span><input name="who" type="search" defaultValue=${e} /></label>
      <label class="field"><span>${s("access.action")}</span><select name="action">
        <option value="">${s("audit.any")}</option>
        ${L.map(u=>a`<option value=${u} selected=${u===n}>${ee(u)}</option>`)}</select></label>
      <label class="field"><span>${s("access.target")}</span>
        <input name="target" type="search" defaultValue=${t} placeholder="config:orders/pool.max" /></label>
      ${J.map(u=>a`<label class="field"><span>${s(`audit.${u}`)}</span>
        <input name=${u} type="datetime-local" defaultValue=${ze({since:l,until:o}[u])} /></label>`)}
      <button type="submit">${s("audit.filter")}</button>
      <${as} load=${async()=>m(await $(X))} />
    </form>
    ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
    ${b&&a`<${O} title=${s("access.audit")} columns=${Q} rows=${d.map(c)} empty=${s("audit.none")} />`}
    ${d?.length===q&&a`<p class="quiet">${s("audit.cut",{n:P(q)})}</p>`}`}const os=["read","write","lock","administer"];function ls(){const[e,t]=h(null),{submit:n,busy:l,error:o}=S(r=>{const{who:i,verb:m,target:$}=r.target.elements;return t(null),ke(m.value,$.value.trim(),i.value.trim())},t);return a`
    <h2>${s("access.why")}</h2>
    <form class="question" onSubmit=${n}>
      <label class="field"><span>${s("why.who")}</span><input name="who" required autocomplete="off" /></label>
      <label class="field"><span>${s("why.verb")}</span>
        <select name="verb">${os.map(r=>a`<option value=${r}>${s(`why.${r}`)}</option>`)}</select></label>
      <label class="field"><span>${s("why.target")}</span>
        <input name="target" required autocomplete="off" placeholder="orders/pool.max" /></label>
      <button class="primary" type="submit" disabled=${l}>${s("why.ask")}</button>
    </form>
    <p class="quiet">${s("why.hint")}</p>
    <div role="status">${o?a`<div class="banner bad">${o.message}</div>`:e&&a`
      <div class="banner ${e.allowed?"ok":"bad"}"><strong>${s(e.allowed?"why.yes":"why.no")}</strong>
        <span>${e.because}</span></div>`}</div>`}const se=["config","locks","tree","cluster"];function is({area:e,rules:t}){const n=ye(t).filter(l=>l.area===e&&l.names.length).reverse();return n.length?a`${n.map(({verb:l,names:o})=>a`<div>${s(`why.${e==="locks"&&l==="write"?"lock":l}`)}${" "}<span class="mono quiet">${o.every(Boolean)?o.join(", "):e==="cluster"?"":s("access.everything")}</span></div>`)}`:a`<span class="quiet">–</span>`}function rs({roles:e,onChanged:t}){const[n,l]=h(null),o=()=>l(null),r=()=>{o(),t()},i=async()=>{await we(n?.role.name),k(s(n?.kind==="reset"?"roles.kept":"roles.removed",{name:n?.role.name}))},m=$=>({key:$.name,cells:[a`<span class="whole">${$.name}</span>`,...se.map(b=>a`<${is} area=${b} rules=${$.rules} />`),$.builtIn?a`<span class="quiet">${s("roles.fixed")}</span>`:a`<div class="row-actions">
      <${w} name="edit" of=${$.name} onClick=${()=>l({kind:"edit",role:$})} />
      <${w} name=${$.name===E?"reset":"remove"} of=${$.name} danger onClick=${()=>l({kind:$.name===E?"reset":"remove",role:$})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.roles")}</h2>
      <button type="button" id="new-role" onClick=${()=>l({kind:"edit"})}>${s("roles.new")}</button></div>
    <p class="quiet">${s("roles.text")}</p>
    <${O} title=${s("access.roles")} columns=${["role",...se.map($=>`area.${$}`),""]} rows=${e.map(m)} />
    <p class="quiet">${s("roles.anonymous")}</p>
    ${n?.kind==="edit"&&a`<${cs} role=${n.role} names=${e.map($=>$.name)} onClose=${o} onDone=${r} />`}
    ${n?.kind==="remove"&&a`<${C} title=${s("roles.remove",{name:n.role.name})} danger
      text=${s("roles.remove.text")} go=${s("access.remove")} act=${i} onClose=${r} />`}
    ${n?.kind==="reset"&&a`<${C} title=${s("roles.reset")} text=${s("roles.reset.text")} go=${s("access.reset")}
      act=${i} onClose=${r} />`}`}function cs({role:e,names:t,onClose:n,onDone:l}){const[o,r]=h(e?.rules.join(`
`)??""),i=ge(A(o)),m=N(),$=p=>{if(!p.target.value)return;const c=`config:${p.target.value}`;r([...new Set([...A(o),`read ${c}`,`write ${c}`])].join(`
`))},{submit:b,busy:v,error:d}=S(async p=>{const c=e?.name??p.target.elements.name.value.trim();if(!e&&t.includes(c))throw new Error(s("roles.taken",{name:c}));await he(c,A(o),e?.version??0),k(s("roles.kept",{name:c}))},l);return a`<${f} small title=${e?.name??s("roles.new")} onClose=${n}>
    <form class="tight" onSubmit=${b}>
      ${e?.name===E&&a`<div class="banner warn">${s("roles.narrow")}</div>`}
      ${!e&&a`<label class="field"><span>${s("roles.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" /></label>`}
      <label class="field"><span>${s("access.edits")}</span><select name="edits" onChange=${$}>
        <option value="">–</option>${(m??[]).map(p=>a`<option value=${p.name}>${p.name}</option>`)}</select></label>
      <label class="field"><span>${s("roles.rules")}</span>
        <textarea name="rules" rows="6" class="mono" spellcheck=${!1} value=${o} onInput=${p=>r(p.target.value)}></textarea></label>
      ${i.length>0&&a`<div class="banner warn" role="status">${s("roles.unseen",{names:i.join(", ")})}</div>`}
      <p class="quiet">${s("roles.hint")}</p>
      <ul class="rules mono quiet">${["read config:orders","write config:orders/db","lock lock:orders/*","administer server"].map(p=>a`<li>${p}</li>`)}</ul>
      ${d&&a`<div class="banner bad" role="alert">${d.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${v}>${s("access.save")}</button>
      </div>
    </form>
  </${f}>`}const $s=15,ds={neverExpires:"true",unusedDays:"90",makerGone:"true"};function us(e,t,n){const{[t]:l,...o}=e;return l?o:{...e,[t]:n}}function ae({roles:e}){const[t,n]=h({}),{answer:l,error:o,refresh:r}=T(()=>B(t),$s,[t]),[i,m]=h(null),$=()=>m(null),b=()=>{$(),r()},v=c=>{m({kind:"made",token:c}),r()},d=async c=>{await De(i?.token.id,c.target.elements.withTokens?.checked),k(s("tokens.revoked",{name:i?.token.name}))},p=c=>({key:c.id,cells:[c.name,a`<span class="mono">${c.id}</span>`,H(c.roles),a`${c.madeBy}${c.makerGone&&a` <span class="badge warn">${s("tokens.gone")}</span>`}`,y(c.madeMs),a`${c.expiresMs?y(c.expiresMs):a`<span class="badge warn">${s("tokens.forever")}</span>`}
      ${c.expired&&a` <span class="badge warn">${s("tokens.expired")}</span>`}
      ${c.overlap&&a`<${ps} overlap=${c.overlap} />`}`,c.lastUsedMs?new Date(c.lastUsedMs).toISOString().slice(0,10):"–",a`<div class="row-actions">
      ${c.overlap&&a`<${w} name="endOverlap" of=${c.name} onClick=${()=>m({kind:"endOverlap",token:c})} />`}
      <${w} name="rotate" of=${c.name} onClick=${()=>m({kind:"rotate",token:c})} />
      <${w} name="revoke" of=${c.name} danger onClick=${()=>m({kind:"revoke",token:c})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.tokens")}</h2>
      <button type="button" id="new-token" onClick=${()=>m({kind:"make"})}>${s("tokens.new")}</button></div>
    <p class="quiet">${s("tokens.text")}</p>
    <fieldset id="tokens-only" class="row"><legend>${s("tokens.only")}</legend>${Object.entries(ds).map(([c,u])=>a`
      <label class="whole"><input type="checkbox" checked=${c in t} onChange=${()=>n(us(t,c,u))} /> ${s(`tokens.only.${c}`)}</label>`)}</fieldset>
    ${o&&a`<div class="banner bad" role="alert">${o.message}</div>`}
    ${l&&a`<${O} title=${s("access.tokens")} columns=${["token","id","roles","maker","made","expires","used",""]}
      rows=${[...l.tokens].sort((c,u)=>c.name.localeCompare(u.name)).map(p)} empty=${s(Object.keys(t).length?"tokens.none.only":"tokens.none")} />`}
    ${i?.kind==="make"&&a`<${vs} roles=${e} onClose=${$} onMade=${v} />`}
    ${i?.kind==="rotate"&&a`<${bs} token=${i.token} onClose=${$} onRotated=${v} />`}
    ${i?.kind==="endOverlap"&&a`<${C} title=${s("tokens.endOverlap",{name:i.token.name})} danger
      text=${s(i.token.overlap.inUse?"tokens.endOverlap.inUse":"tokens.endOverlap.text")} go=${s("access.endOverlap")}
      act=${()=>Ce(i.token.id)} onClose=${b} />`}
    ${i?.kind==="made"&&a`<${ks} token=${i.token} onClose=${$} />`}
    ${i?.kind==="revoke"&&a`<${C} title=${s("tokens.revoke",{name:i.token.name})} danger
      text=${s("tokens.revoke.text")} go=${s("access.revoke")} act=${d} onClose=${b}>
      <${ms} login=${i.token} listed=${l?.tokens??[]} /></${C}>`}`}function ms({login:e,listed:t}){const[n,l]=[e.createdTokens,e.rotatedTokens].map(o=>(o??[]).map(r=>t.find(i=>i.id===r)?.name??r).join(", "));return a`${n&&a`<p>${s("tokens.surviving",{names:n})}</p>
    <label><input name="withTokens" type="checkbox" /> ${s("tokens.surviving.revoke")}</label>`}
    ${l&&a`<p>${s("tokens.surviving.rotated",{names:l})}</p>`}`}const te=e=>e?s("tokens.days",{n:e}):s("tokens.forever");function ps({overlap:e}){const t=e.lastUsedMs?s("tokens.previous.unusedSince",{time:y(e.lastUsedMs)}):s("tokens.previous.unused");return a`<div class="quiet">${s("tokens.previous",{time:y(e.untilMs)})}</div>
    <span class=${e.inUse?"badge warn":"badge"}>${e.inUse?s("tokens.previous.inUse"):t}</span>`}function bs({token:e,onClose:t,onRotated:n}){const{submit:l,busy:o,error:r}=S(i=>{const{overlap:m,life:$}=i.target.elements;return Te(e.id,Re(Number(m.value),$.value==="same"?null:Number($.value)))},n);return a`<${f} small title=${s("tokens.rotate",{name:e.name})} onClose=${t}>
    <form onSubmit=${l}>
      <p>${s("tokens.rotate.text")}</p>
      <label class="field"><span>${s("tokens.overlap")}</span>
        <select name="overlap">${Oe.map(i=>a`<option value=${i} selected=${i===24}>
          ${i?s("tokens.overlap.hours",{n:i}):s("tokens.overlap.none")}</option>`)}</select></label>
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life"><option value="same">${s("tokens.life.same")}</option>
          ${V.map(i=>a`<option value=${i}>${te(i)}</option>`)}</select></label>
      ${r&&a`<div class="banner bad" role="alert">${r.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${o}>${s("access.rotate")}</button>
      </div>
    </form>
  </${f}>`}function vs({roles:e,onClose:t,onMade:n}){const{submit:l,busy:o,error:r}=S(i=>{const{name:m,life:$}=i.target.elements;return Se(xe(m.value,K(i.target),Number($.value)))},n);return a`<${f} small title=${s("tokens.new")} onClose=${t}>
    <form onSubmit=${l}>
      <label class="field"><span>${s("tokens.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" /></label>
      <${G} all=${e} />
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life" defaultValue="90">${V.map(i=>a`<option value=${i} selected=${i===90}>
          ${te(i)}</option>`)}</select></label>
      ${r&&a`<div class="banner bad" role="alert">${r.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${o}>${s("create")}</button>
      </div>
    </form>
  </${f}>`}async function fs(e){try{return await navigator.clipboard.writeText(e),!0}catch{return document.execCommand("copy")}}function ks({token:e,onClose:t}){const n=ie(null),l=async()=>{n.current.select(),k(s(await fs(e.token)?"tokens.copied":"tokens.selected"))};return a`<${f} small title=${e.name} onClose=${t}>
    <form class="tight" method="dialog">
      <p>${s("tokens.once")}</p>
      <div class="row"><input id="token" ref=${n} class="mono" readonly aria-label=${s("access.token")} value=${e.token} />
        <button type="button" id="copy" onClick=${l}>${s("tokens.copy")}</button></div>
      ${e.overlap&&a`<p>${s("tokens.previous",{time:y(e.overlap.untilMs)})}</p>`}
      <p class="quiet">${s("tokens.use")} <code>Authorization: Bearer lk_…</code></p>
      <div class="actions"><button class="primary" type="submit">${s("tokens.done")}</button></div>
    </form>
  </${f}>`}const ne=e=>e.rollouts.filter(t=>t.namespace!==void 0);function j({user:e}){if(!e?.rollouts?.length)return null;const t=e.rollouts.map(({namespace:n,number:l})=>n===void 0?s("users.rollouts.hidden"):`${n} #${l}`);return a`<p>${s("users.rollouts",{names:t.join(", ")})}</p>
    ${ne(e).length>0&&a`<label><input name="abortRollouts" type="checkbox" /> ${s("users.rollouts.abort")}</label>`}`}async function F(e,t){if(!e.elements.abortRollouts?.checked)return;const n=await Promise.allSettled(ne(t).map(({namespace:l,number:o})=>qe(l,o,"abort",{})));for(const l of n)if(l.status==="rejected")throw l.reason}const gs=15,hs=e=>`${R("access","audit")}?who=${encodeURIComponent(e)}`;function ws({roles:e}){N();const{answer:t,error:n,refresh:l}=T(Pe,gs),[o,r]=h(null),i=()=>r(null),m=()=>{i(),l()},$=async d=>{await Ne(o?.user.name),await F(d.target,o?.user),k(s("users.removed",{name:o?.user.name}))},b=d=>d.disabled?a`<span class="badge warn">${s("users.disabled")}</span>`:s(d.hasPassword?"users.active":"users.nopassword"),v=d=>({key:d.name,cells:[d.name,H(d.roles),a`${b(d)}${d.samePerson.length>0&&a`<div class="quiet">${s("users.same",{names:d.samePerson.join(", ")})}</div>`}`,a`<div class="row-actions"><a href=${hs(d.name)} aria-label=${s("users.did.of",{name:d.name})}>${s("users.did")}</a>
      <${w} name="edit" of=${d.name} onClick=${()=>r({kind:"edit",user:d})} />
      <${w} name="signout" of=${d.name} onClick=${()=>r({kind:"signout",user:d})} />
      <${w} name="remove" of=${d.name} danger onClick=${()=>r({kind:"remove",user:d})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.users")}</h2>
      <button type="button" id="new-user" onClick=${()=>r({kind:"edit"})}>${s("users.new")}</button></div>
    ${n&&a`<div class="banner bad" role="alert">${n.message}</div>`}
    ${t&&a`<${O} title=${s("access.users")} columns=${["user","roles","state",""]} rows=${t.users.map(v)} />`}
    ${o?.kind==="edit"&&a`<${Ss} user=${o.user} names=${(t?.users??[]).map(d=>d.name)} roles=${e}
      onClose=${i} onDone=${m} />`}
    ${o?.kind==="signout"&&a`<${ys} user=${o.user} onClose=${i} onDone=${m} />`}
    ${o?.kind==="remove"&&a`<${C} title=${s("users.remove",{name:o.user.name})} danger
      text=${s("users.remove.text")} go=${s("access.remove")} act=${$} onClose=${m}><${j} user=${o.user} /></${C}>`}`}function ys({user:e,onClose:t,onDone:n}){const{submit:l,busy:o,error:r}=S(async i=>{const{tokens:m,disable:$}=i.target.elements,{users:b}=await Ae(e.name,{withTokens:m.checked,disable:$.checked});await F(i.target,e),k(s("users.signedout",{names:b.map(v=>v.name).join(", ")}))},n);return a`<${f} small title=${s("users.signout",{name:[e.name,...e.samePerson].join(", ")})} onClose=${t}>
    <form onSubmit=${l}>
      <p>${s("users.signout.text")}</p>
      <label><input name="disable" type="checkbox" /> ${s("users.signout.disable")}</label>
      <label><input name="tokens" type="checkbox" /> ${s("users.signout.tokens")}</label>
      <${j} user=${e} />
      ${r&&a`<div class="banner bad" role="alert">${r.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="danger" type="submit" disabled=${o}>${s("access.signout")}</button>
      </div>
    </form>
  </${f}>`}const Cs=({user:e,names:t})=>a`<label class="field"><span>${s("users.sameas")}</span>
  <select name="same">
    <option value="" selected=${!e.samePersonAs}>${s("users.sameas.found")}</option>
    <option value=${e.name} selected=${e.samePersonAs===e.name}>${s("users.sameas.nobody")}</option>
    ${t.filter(n=>n!==e.name).map(n=>a`<option value=${n} selected=${e.samePersonAs===n}>${n}</option>`)}
  </select></label>`;function Ss({user:e,names:t,roles:n,onClose:l,onDone:o}){const[r,i]=h(!e),m=N(),{submit:$,busy:b,error:v}=S(async d=>{const p=d.target,c=e?.name??p.elements.user.value.trim();if(!e&&t.includes(c))throw new Error(s("users.taken",{name:c}));await Me(c,{roles:K(p),disabled:p.elements.disabled?.checked??!1,version:e?.version??0,...e?{samePersonAs:p.elements.same.value||null}:{},...r?{password:Ue(p)}:{}}),await F(p,e),k(s("users.kept",{name:c}))},o);return a`<${f} small title=${e?.name??s("users.new")} onClose=${l}>
    <form onSubmit=${$}>
      ${!e&&a`<label class="field"><span>${s("signin.name")}</span>
        <input name="user" required maxlength="100" autocomplete="off" autocapitalize="none" spellcheck=${!1} /></label>`}
      <${G} all=${n} given=${e?.roles} namespaces=${m??[]} />
      ${e&&a`
        <${Cs} user=${e} names=${t} />
        <label><input name="disabled" type="checkbox" defaultChecked=${e.disabled} /> ${s("users.disable")}</label>
        <${j} user=${e} />
        <label><input name="fresh" type="checkbox" checked=${r} onChange=${d=>i(d.target.checked)} />
          ${" "}${s("users.fresh")}</label>`}
      ${r&&a`<${Ee} />`}
      ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${l}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${b}>${s("access.save")}</button>
      </div>
    </form>
  </${f}>`}const oe=["users","roles","tokens","why","audit"],xs=30;function Ts({shown:e}){return a`<nav class="row tabs" aria-label=${s("access.parts")}>${oe.map(t=>a`
    <a href=${R("access",t)} aria-current=${t===e?"page":void 0}>${s(`access.${t}`)}</a>`)}</nav>`}function Rs(){const{answer:e,error:t,refresh:n}=T(Ie,xs);if(!e)return a`<${z} title=${s("nav.access")} error=${t} />`;const l=oe.find(r=>r===x.value.rest[0])??"users",o=Le(e.roles);return a`<div class="page">
    <h1>${s("nav.access")}</h1>
    <${Ts} shown=${l} />
    <${Be} roles=${e.roles} brief=${l!=="users"} onChanged=${n} />
    <section class="panel part">
      ${l==="users"&&a`<${ws} roles=${o} />`}
      ${l==="roles"&&a`<${rs} roles=${e.roles} onChanged=${n} />`}
      ${l==="tokens"&&a`<${ae} roles=${o} />`}
      ${l==="why"&&a`<${ls} />`}
      ${l==="audit"&&a`<${ns} />`}
    </section>
  </div>`}function Os(){const e=je("administer","server");return W.value?.signInRequired?e.allowed?a`<${Rs} />`:e.because?a`<div class="page"><h1>${s("nav.access")}</h1>
    <section class="panel part"><${ae} roles=${W.value.roles} /></section></div>`:a`<${z} title=${s("nav.access")} />`:a`<div class="page"><h1>${s("nav.access")}</h1><${Fe} /></div>`}export{Os as AccessPage};

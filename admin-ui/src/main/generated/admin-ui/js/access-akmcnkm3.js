import{html as a,useState as g,useRef as re}from"../vendor/ui.js";import{t as s,c_ as L,r as R,c$ as ce,P as T,d0 as B,X as M,d1 as _,d2 as $e,m as V,d3 as de,b as D,cj as ue,d4 as A,aD as me,d5 as pe,K as h,cu as y,d6 as U,d7 as be,d8 as ve,d9 as fe,da as ke,aj as x,o as ge,a3 as C,db as j,dc as he,dd as N,bP as O,de as we,E as k,df as ye,dg as Ce,dh as xe,ao as z,di as Se,dj as Re,dk as Te,dl as K,dm as De,dn as Oe,dp as qe,dq as Pe,a$ as Ee,dr as Me,ds as Ae,dt as Ue,du as je,dv as Ne,dw as Fe,f as G,bO as Ie,bN as H,dx as Le,dy as Be,dz as _e}from"./app.js";function q({title:e,columns:t,rows:n,empty:l}){return n.length?a`<div class="scroll" tabindex="0" role="group" aria-label=${e}><table>
    <thead><tr>${t.map(o=>a`<th scope="col">${o?s(`access.${o}`):a`<span class="unseen">${s("access.actions")}</span>`}</th>`)}</tr></thead>
    <tbody>${n.map(({key:o,cells:[r,...d]})=>a`<tr key=${o}><th scope="row">${r}</th>
      ${d.map(m=>a`<td>${m}</td>`)}</tr>`)}</tbody>
  </table></div>`:a`<p class="empty">${l}</p>`}const w=({name:e,of:t,danger:n,onClick:l})=>a`<button type="button" class=${n?"plain danger":"plain"}
  aria-label=${`${s(`access.${e}`)} ${t}`} onClick=${l}>${s(`access.${e}`)}</button>`,Ve=["admin","publisher","editor","viewer","service"],P=({role:e,given:t,children:n})=>a`<label class="choice"><input type="checkbox" name="role" value=${e} defaultChecked=${t.includes(e)} />
  <span>${n}</span></label>`;function W({all:e,given:t=[],namespaces:n=[]}){const l=n.map(({name:o})=>L(o));return a`${n.length>0&&a`<fieldset><legend>${s("access.edits.several")}</legend><div class="row namespace-roles">
      ${n.map(({name:o})=>a`<${P} key=${o} role=${L(o)} given=${t}>${o}</${P}>`)}</div></fieldset>`}
    <fieldset><legend>${s("access.roles")}</legend>${[...new Set([...e,...t])].filter(o=>!l.includes(o)).map(o=>a`
      <${P} key=${o} role=${o} given=${t}>${o} <span class="quiet">${Ve.includes(o)&&`– ${s(`roles.about.${o}`)}`}</span></${P}>`)}</fieldset>`}const J=e=>[...new Set(new FormData(e).getAll("role").map(String).filter(Boolean))],X=e=>e.length?e.map(t=>a`<span class="badge flat">${t}</span> `):"–",ze=15,E=500,Y=1e4,Q=60,Z=["since","until"],Ke=6e4,Ge=e=>e?A(e).slice(0,16).replace(" ","T"):"",He=(e,t)=>String(Date.parse(t)+(e==="until"?Ke-1:0)),We=e=>{e.preventDefault();const t=[...new FormData(e.target)].map(([n,l])=>[n,String(l).trim()]).filter(([,n])=>n).map(([n,l])=>[n,Z.includes(n)?He(n,l):l]);location.hash=`${D("access","audit")}?${new URLSearchParams(t)}`};function Je({target:e}){const t=ve(e);return t?a`<a class="mono" href=${D("config",...t)}>${e}</a>`:a`<span class="mono">${e}</span>`}const ee=["when","who","address","door","action","target","result"],se=e=>e.says&&e.way!=="UI"?`${e.way} (${e.says.split(" ")[0]})`:e.way||e.door,Xe=({record:e})=>a`<span title=${e.says&&s("audit.says",{says:e.says})}>${se(e)}</span>`,Ye={csv:e=>fe([[...ee,"way"].map(t=>s(`access.${t}`)),...e.map(t=>[A(t.timeMs),t.who,t.from,t.door,t.action,t.target,Qe(t),se(t)])]),jsonl:pe},Qe=e=>e.detail?`${e.result}: ${e.detail}`:e.result,Ze=["done","refused"],es=(e,t)=>e&&["none","true"].includes(t)?s(`detail.${t}`):e.endsWith("Ms")?t.replace(/^\d{1,15}\b/,n=>y(Number(n))):t,ss=e=>ke(e).map(({field:t,values:n})=>[t&&s(`detail.${t}`),n.map(l=>es(t,l)).join(" → ")].filter(Boolean).join(" ")).join(", ");function as({record:e}){const[,t]=/^refused (\d+) times$/.exec(e.result)??[];return a`<span title=${e.detail}>${t?s("outcome.times",{n:M(Number(t))}):Ze.includes(e.result)?s(`outcome.${e.result}`):e.result}${e.detail&&` · ${ss(e.detail)}`}</span>`}const ae=e=>B.includes(e)?s(`did.${e}`):e;function ts({load:e}){const[t,n]=g(!1),l=async o=>{n(!0);try{const r=await e();me(`audit-${A(Date.now()).slice(0,10)}.${o}`,new Blob([Ye[o](r)])),h(s("audit.saved",{n:M(r.length)}))}catch(r){h(r.message,"bad")}n(!1)};return a`<${ue} id="audit-download" icon="download" label=${s("file.save")} text=${s(t?"loading":"file.save")}
    items=${["csv","jsonl"].map(o=>({id:`audit-${o}`,name:s(`audit.${o}`),icon:"download",disabled:t,act:()=>l(o)}))} />`}function ns(){const{answer:e}=T(()=>_({}),Q),t=new Map(e?.tokens.map(n=>[`token ${n.id}`,n.name]));return n=>t.get(n.who)??n.who}function os(){const e=R.value.query.get("who")??"",t=R.value.query.get("target")??"",n=R.value.query.get("action")??"",{since:l,until:o}=ce(R.value.query),r=!!(e||t||n||l||o),d=ns(),m=({records:c})=>c.filter($=>V(e,$.who,d($))&&de($).some(S=>V(t,S))),i=c=>$e({limit:c,action:n,since:l,until:o}),{answer:p,error:v}=T(()=>i(r?Y:E),r?Q:ze,[r,n,l,o]),u=p&&m(p).slice(0,E),b=(c,$)=>a`<time title=${y(c.timeMs)}>${$>0&&U(u[$-1].timeMs)===U(c.timeMs)?"":a`<div>${U(c.timeMs)}</div>`}${be(c.timeMs)}</time>`,f=(c,$)=>({key:c.number??c.zxid+c.target,cells:[b(c,$),a`<span title=${c.who}>${d(c)}</span>`,c.from||"–",a`<${Xe} record=${c} />`,ae(c.action),a`<${Je} target=${c.target} />`,a`<${as} record=${c} />`]});return a`
    <h2>${s("access.audit")}</h2>
    <form class="question" key=${[e,n,t,l,o].join(" ")} onSubmit=${We}>
      <label class="field"><span>${s("access.who")}</span><input name="who" type="search" defaultValue=${e} /></label>
      <label class="field"><span>${s("access.action")}</span><select name="action">
        <option value="">${s("audit.any")}</option>
        ${B.map(c=>a`<option value=${c} selected=${c===n}>${ae(c)}</option>`)}</select></label>
      <label class="field"><span>${s("access.target")}</span>
        <input name="target" type="search" defaultValue=${t} placeholder="config:orders/pool.max" /></label>
      ${Z.map(c=>a`<label class="field"><span>${s(`audit.${c}`)}</span>
        <input name=${c} type="datetime-local" defaultValue=${Ge({since:l,until:o}[c])} /></label>`)}
      <button type="submit">${s("audit.filter")}</button>
      <${ts} load=${async()=>m(await i(Y))} />
    </form>
    ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
    ${p&&a`<${q} title=${s("access.audit")} columns=${ee} rows=${u.map(f)} empty=${s("audit.none")} />`}
    ${u?.length===E&&a`<p class="quiet">${s("audit.cut",{n:M(E)})}</p>`}`}const ls=["read","write","lock","administer"];function is(){const[e,t]=g(null),{submit:n,busy:l,error:o}=x(r=>{const{who:d,verb:m,target:i}=r.target.elements;return t(null),ge(m.value,i.value.trim(),d.value.trim())},t);return a`
    <h2>${s("access.why")}</h2>
    <form class="question" onSubmit=${n}>
      <label class="field"><span>${s("why.who")}</span><input name="who" required autocomplete="off" /></label>
      <label class="field"><span>${s("why.verb")}</span>
        <select name="verb">${ls.map(r=>a`<option value=${r}>${s(`why.${r}`)}</option>`)}</select></label>
      <label class="field"><span>${s("why.target")}</span>
        <input name="target" required autocomplete="off" placeholder="orders/pool.max" /></label>
      <button class="primary" type="submit" disabled=${l}>${s("why.ask")}</button>
    </form>
    <p class="quiet">${s("why.hint")}</p>
    <div role="status">${o?a`<div class="banner bad">${o.message}</div>`:e&&a`
      <div class="banner ${e.allowed?"ok":"bad"}"><strong>${s(e.allowed?"why.yes":"why.no")}</strong>
        <span>${e.because}</span></div>`}</div>`}const te=["config","locks","tree","cluster"];function rs({area:e,rules:t}){const n=Ce(t).filter(l=>l.area===e&&l.names.length).reverse();return n.length?a`${n.map(({verb:l,names:o})=>a`<div>${s(`why.${e==="locks"&&l==="write"?"lock":l}`)}${" "}<span class="mono quiet">${o.every(Boolean)?o.join(", "):e==="cluster"?"":s("access.everything")}</span></div>`)}`:a`<span class="quiet">–</span>`}function cs({roles:e,onChanged:t}){const[n,l]=g(null),o=()=>l(null),r=()=>{o(),t()},d=async()=>{await ye(n?.role.name),h(s(n?.kind==="reset"?"roles.kept":"roles.removed",{name:n?.role.name}))},m=i=>({key:i.name,cells:[a`<span class="whole">${i.name}</span>`,...te.map(p=>a`<${rs} area=${p} rules=${i.rules} />`),i.builtIn?a`<span class="quiet">${s("roles.fixed")}</span>`:a`<div class="row-actions">
      <${w} name="edit" of=${i.name} onClick=${()=>l({kind:"edit",role:i})} />
      <${w} name=${i.name===j?"reset":"remove"} of=${i.name} danger onClick=${()=>l({kind:i.name===j?"reset":"remove",role:i})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.roles")}</h2>
      <button type="button" id="new-role" onClick=${()=>l({kind:"edit"})}>${s("roles.new")}</button></div>
    <p class="quiet">${s("roles.text")}</p>
    <${q} title=${s("access.roles")} columns=${["role",...te.map(i=>`area.${i}`),""]} rows=${e.map(m)} />
    <p class="quiet">${s("roles.anonymous")}</p>
    ${n?.kind==="edit"&&a`<${$s} role=${n.role} names=${e.map(i=>i.name)} onClose=${o} onDone=${r} />`}
    ${n?.kind==="remove"&&a`<${C} title=${s("roles.remove",{name:n.role.name})} danger
      text=${s("roles.remove.text")} go=${s("access.remove")} act=${d} onClose=${r} />`}
    ${n?.kind==="reset"&&a`<${C} title=${s("roles.reset")} text=${s("roles.reset.text")} go=${s("access.reset")}
      act=${d} onClose=${r} />`}`}function $s({role:e,names:t,onClose:n,onDone:l}){const[o,r]=g(e?.rules.join(`
`)??""),d=he(N(o)),m=O(),i=b=>{if(!b.target.value)return;const f=`config:${b.target.value}`;r([...new Set([...N(o),`read ${f}`,`write ${f}`])].join(`
`))},{submit:p,busy:v,error:u}=x(async b=>{const f=e?.name??b.target.elements.name.value.trim();if(!e&&t.includes(f))throw new Error(s("roles.taken",{name:f}));await we(f,N(o),e?.version??0),h(s("roles.kept",{name:f}))},l);return a`<${k} small title=${e?.name??s("roles.new")} onClose=${n}>
    <form class="tight" onSubmit=${p}>
      ${e?.name===j&&a`<div class="banner warn">${s("roles.narrow")}</div>`}
      ${!e&&a`<label class="field"><span>${s("roles.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" /></label>`}
      <label class="field"><span>${s("access.edits")}</span><select name="edits" onChange=${i}>
        <option value="">–</option>${(m??[]).map(b=>a`<option value=${b.name}>${b.name}</option>`)}</select></label>
      <label class="field"><span>${s("roles.rules")}</span>
        <textarea name="rules" rows="6" class="mono" spellcheck=${!1} value=${o} onInput=${b=>r(b.target.value)}></textarea></label>
      ${d.length>0&&a`<div class="banner warn" role="status">${s("roles.unseen",{names:d.join(", ")})}</div>`}
      <p class="quiet">${s("roles.hint")}</p>
      <ul class="rules mono quiet">${["read config:orders","write config:orders/db","lock lock:orders/*","administer server"].map(b=>a`<li>${b}</li>`)}</ul>
      ${u&&a`<div class="banner bad" role="alert">${u.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${v}>${s("access.save")}</button>
      </div>
    </form>
  </${k}>`}function ds(e){const t=new FormData(e),n=r=>t.getAll(r),l=n("scope").join("").trim(),o=[...xe(n("namespace"),n("locks")[0]==="any",l),...J(e)];if(!o.length)throw new Error(s("tokens.roles.none"));return[...new Set(o)]}function us({application:e,namespaces:t,roles:n,mayLockAny:l}){const[o,r]=g(null),d=l?["any","scope","none"]:["none","scope"],[m,i]=g(""),p=o??[e.trim()].filter(c=>t.includes(c)),v=c=>r(p.includes(c)?p.filter($=>$!==c):[...p,c]),u=c=>i(c.currentTarget.value),b=t.map(c=>a`<label key=${c} class="choice"><input type="checkbox" name="namespace" value=${c}
      checked=${p.includes(c)} onChange=${()=>v(c)} /><span>${c}</span></label>`),f=a`<label class="field"><span>${s("tokens.scope")}</span>
    <input name="scope" required pattern=".*\\S.*" autocomplete="off" placeholder="prod" /></label>`;return a`<fieldset><legend>${s("tokens.namespaces")}</legend>
      <div class="row namespace-roles">${b.length?b:s("tokens.namespaces.none")}</div></fieldset>
    <label class="field"><span>${s("nav.locks")}</span>
      <select name="locks" value=${m||d[0]} onChange=${u}>
        ${d.map(c=>a`<option value=${c}>${s(`tokens.locks.${c}`)}</option>`)}</select></label>
    ${m==="scope"&&f}
    <details><summary>${s("tokens.roles.other")}</summary><${W} all=${n} /></details>`}const ms=15,ps={neverExpires:"true",unusedDays:"90",orphaned:"true"};function bs(e,t,n){const{[t]:l,...o}=e;return l?o:{...e,[t]:n}}function ne({roles:e}){const t=O()?.map($=>$.name)??[],n=z("lock","lock:").allowed,[l,o]=g({}),{answer:r,error:d,refresh:m}=T(()=>_(l),ms,[l]),[i,p]=g(null),v=()=>p(null),u=()=>{v(),m()},b=$=>{p({kind:"made",token:$}),m()},f=async $=>{await Pe(i?.token.id,$.target.elements.withTokens?.checked),h(s("tokens.revoked",{name:i?.token.name}))},c=$=>({key:$.id,cells:[$.name,a`<span class="mono">${$.id}</span>`,X($.roles),a`${$.madeBy}${$.makerGone&&a` <span class="badge warn">${s("tokens.gone")}</span>`}`,y($.madeMs),a`${$.expiresMs?y($.expiresMs):a`<span class="badge warn">${s("tokens.forever")}</span>`}
      ${$.expired&&a` <span class="badge warn">${s("tokens.expired")}</span>`}
      ${$.overlap&&a`<${fs} overlap=${$.overlap} />`}`,$.lastUsedMs?new Date($.lastUsedMs).toISOString().slice(0,10):"–",a`<div class="row-actions">
      ${$.overlap&&a`<${w} name="endOverlap" of=${$.name} onClick=${()=>p({kind:"endOverlap",token:$})} />`}
      <${w} name="rotate" of=${$.name} onClick=${()=>p({kind:"rotate",token:$})} />
      <${w} name="revoke" of=${$.name} danger onClick=${()=>p({kind:"revoke",token:$})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.tokens")}</h2>
      <button type="button" id="new-token" onClick=${()=>p({kind:"make"})}>${s("tokens.new")}</button></div>
    <p class="quiet">${s("tokens.text")}</p>
    <fieldset id="tokens-only" class="row"><legend>${s("tokens.only")}</legend>${Object.entries(ps).map(([$,S])=>a`
      <label class="whole"><input type="checkbox" checked=${$ in l} onChange=${()=>o(bs(l,$,S))} /> ${s(`tokens.only.${$}`)}</label>`)}</fieldset>
    ${d&&a`<div class="banner bad" role="alert">${d.message}</div>`}
    ${r&&a`<${q} title=${s("access.tokens")} columns=${["token","id","roles","maker","made","expires","used",""]}
      rows=${[...r.tokens].sort(($,S)=>$.name.localeCompare(S.name)).map(c)} empty=${s(Object.keys(l).length?"tokens.none.only":"tokens.none")} />`}
    ${i?.kind==="make"&&a`<${gs} grantable=${{namespaces:t,roles:e,mayLockAny:n}} onClose=${v} onMade=${b} />`}
    ${i?.kind==="rotate"&&a`<${ks} token=${i.token} onClose=${v} onRotated=${b} />`}
    ${i?.kind==="endOverlap"&&a`<${C} title=${s("tokens.endOverlap",{name:i.token.name})} danger
      text=${s(i.token.overlap.inUse?"tokens.endOverlap.inUse":"tokens.endOverlap.text")} go=${s("access.endOverlap")}
      act=${()=>Se(i.token.id)} onClose=${u} />`}
    ${i?.kind==="made"&&a`<${ws} token=${i.token} onClose=${v} />`}
    ${i?.kind==="revoke"&&a`<${C} title=${s("tokens.revoke",{name:i.token.name})} danger
      text=${s("tokens.revoke.text")} go=${s("access.revoke")} act=${f} onClose=${u}>
      <${vs} login=${i.token} listed=${r?.tokens??[]} /></${C}>`}`}function vs({login:e,listed:t}){const[n,l]=[e.createdTokens,e.rotatedTokens].map(o=>(o??[]).map(r=>t.find(d=>d.id===r)?.name??r).join(", "));return a`${n&&a`<p>${s("tokens.surviving",{names:n})}</p>
    <label><input name="withTokens" type="checkbox" /> ${s("tokens.surviving.revoke")}</label>`}
    ${l&&a`<p>${s("tokens.surviving.rotated",{names:l})}</p>`}`}const oe=e=>e?s("tokens.days",{n:e}):s("tokens.forever");function fs({overlap:e}){const t=e.lastUsedMs?s("tokens.previous.unusedSince",{time:y(e.lastUsedMs)}):s("tokens.previous.unused");return a`<div class="quiet">${s("tokens.previous",{time:y(e.untilMs)})}</div>
    <span class=${e.inUse?"badge warn":"badge"}>${e.inUse?s("tokens.previous.inUse"):t}</span>`}function ks({token:e,onClose:t,onRotated:n}){const{submit:l,busy:o,error:r}=x(d=>{const{overlap:m,life:i}=d.target.elements;return De(e.id,Oe(Number(m.value),i.value==="same"?null:Number(i.value)))},n);return a`<${k} small title=${s("tokens.rotate",{name:e.name})} onClose=${t}>
    <form onSubmit=${l}>
      <p>${s("tokens.rotate.text")}</p>
      <label class="field"><span>${s("tokens.overlap")}</span>
        <select name="overlap">${qe.map(d=>a`<option value=${d} selected=${d===24}>
          ${d?s("tokens.overlap.hours",{n:d}):s("tokens.overlap.none")}</option>`)}</select></label>
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life"><option value="same">${s("tokens.life.same")}</option>
          ${K.map(d=>a`<option value=${d}>${oe(d)}</option>`)}</select></label>
      ${r&&a`<div class="banner bad" role="alert">${r.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${o}>${s("access.rotate")}</button>
      </div>
    </form>
  </${k}>`}function gs({grantable:e,onClose:t,onMade:n}){const[l,o]=g(""),{submit:r,busy:d,error:m}=x(i=>{const{name:p,life:v}=i.target.elements;return Re(Te(p.value,ds(i.target),Number(v.value)))},n);return a`<${k} small title=${s("tokens.new")} onClose=${t}>
    <form onSubmit=${r}>
      <label class="field"><span>${s("tokens.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" onInput=${i=>o(i.target.value)} /></label>
      <${us} application=${l} ...${e} />
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life" defaultValue="90">${K.map(i=>a`<option value=${i} selected=${i===90}>
          ${oe(i)}</option>`)}</select></label>
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${d}>${s("create")}</button>
      </div>
    </form>
  </${k}>`}async function hs(e){try{return await navigator.clipboard.writeText(e),!0}catch{return document.execCommand("copy")}}function ws({token:e,onClose:t}){const n=re(null),l=async()=>{n.current.select(),h(s(await hs(e.token)?"tokens.copied":"tokens.selected"))};return a`<${k} small title=${e.name} onClose=${t}>
    <form class="tight" method="dialog">
      <p>${s("tokens.once")}</p>
      <div class="row"><input id="token" ref=${n} class="mono" readonly aria-label=${s("access.token")} value=${e.token} />
        <button type="button" id="copy" onClick=${l}>${s("tokens.copy")}</button></div>
      ${e.overlap&&a`<p>${s("tokens.previous",{time:y(e.overlap.untilMs)})}</p>`}
      <p class="quiet">${s("tokens.use")} <code>Authorization: Bearer lk_…</code></p>
      <div class="actions"><button class="primary" type="submit">${s("tokens.done")}</button></div>
    </form>
  </${k}>`}const le=e=>e.rollouts.filter(t=>t.namespace!==void 0);function F({user:e}){if(!e?.rollouts?.length)return null;const t=e.rollouts.map(({namespace:n,number:l})=>n===void 0?s("users.rollouts.hidden"):`${n} #${l}`);return a`<p>${s("users.rollouts",{names:t.join(", ")})}</p>
    ${le(e).length>0&&a`<label><input name="abortRollouts" type="checkbox" /> ${s("users.rollouts.abort")}</label>`}`}async function I(e,t){if(!e.elements.abortRollouts?.checked)return;const n=await Promise.allSettled(le(t).map(({namespace:l,number:o})=>Ee(l,o,"abort",{})));for(const l of n)if(l.status==="rejected")throw l.reason}const ys=15,Cs=e=>`${D("access","audit")}?who=${encodeURIComponent(e)}`;function xs({roles:e}){O();const{answer:t,error:n,refresh:l}=T(Me,ys),[o,r]=g(null),d=()=>r(null),m=()=>{d(),l()},i=async u=>{await Fe(o?.user.name),await I(u.target,o?.user),h(s("users.removed",{name:o?.user.name}))},p=u=>u.disabled?a`<span class="badge warn">${s("users.disabled")}</span>`:s(u.hasPassword?"users.active":"users.nopassword"),v=u=>({key:u.name,cells:[u.name,X(u.roles),a`${p(u)}${u.samePerson.length>0&&a`<div class="quiet">${s("users.same",{names:u.samePerson.join(", ")})}</div>`}`,a`<div class="row-actions"><a href=${Cs(u.name)} aria-label=${s("users.did.of",{name:u.name})}>${s("users.did")}</a>
      <${w} name="edit" of=${u.name} onClick=${()=>r({kind:"edit",user:u})} />
      <${w} name="signout" of=${u.name} onClick=${()=>r({kind:"signout",user:u})} />
      <${w} name="remove" of=${u.name} danger onClick=${()=>r({kind:"remove",user:u})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.users")}</h2>
      <button type="button" id="new-user" onClick=${()=>r({kind:"edit"})}>${s("users.new")}</button></div>
    ${n&&a`<div class="banner bad" role="alert">${n.message}</div>`}
    ${t&&a`<${q} title=${s("access.users")} columns=${["user","roles","state",""]} rows=${t.users.map(v)} />`}
    ${o?.kind==="edit"&&a`<${Ts} user=${o.user} names=${(t?.users??[]).map(u=>u.name)} roles=${e}
      onClose=${d} onDone=${m} />`}
    ${o?.kind==="signout"&&a`<${Ss} user=${o.user} onClose=${d} onDone=${m} />`}
    ${o?.kind==="remove"&&a`<${C} title=${s("users.remove",{name:o.user.name})} danger
      text=${s("users.remove.text")} go=${s("access.remove")} act=${i} onClose=${m}><${F} user=${o.user} /></${C}>`}`}function Ss({user:e,onClose:t,onDone:n}){const{submit:l,busy:o,error:r}=x(async d=>{const{tokens:m,disable:i}=d.target.elements,{users:p}=await Ne(e.name,{withTokens:m.checked,disable:i.checked});await I(d.target,e),h(s("users.signedout",{names:p.map(v=>v.name).join(", ")}))},n);return a`<${k} small title=${s("users.signout",{name:[e.name,...e.samePerson].join(", ")})} onClose=${t}>
    <form onSubmit=${l}>
      <p>${s("users.signout.text")}</p>
      <label><input name="disable" type="checkbox" /> ${s("users.signout.disable")}</label>
      <label><input name="tokens" type="checkbox" /> ${s("users.signout.tokens")}</label>
      <${F} user=${e} />
      ${r&&a`<div class="banner bad" role="alert">${r.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="danger" type="submit" disabled=${o}>${s("access.signout")}</button>
      </div>
    </form>
  </${k}>`}const Rs=({user:e,names:t})=>a`<label class="field"><span>${s("users.sameas")}</span>
  <select name="same">
    <option value="" selected=${!e.samePersonAs}>${s("users.sameas.found")}</option>
    <option value=${e.name} selected=${e.samePersonAs===e.name}>${s("users.sameas.nobody")}</option>
    ${t.filter(n=>n!==e.name).map(n=>a`<option value=${n} selected=${e.samePersonAs===n}>${n}</option>`)}
  </select></label>`;function Ts({user:e,names:t,roles:n,onClose:l,onDone:o}){const[r,d]=g(!e),m=O(),{submit:i,busy:p,error:v}=x(async u=>{const b=u.target,f=e?.name??b.elements.user.value.trim();if(!e&&t.includes(f))throw new Error(s("users.taken",{name:f}));await Ae(f,{roles:J(b),disabled:b.elements.disabled?.checked??!1,version:e?.version??0,...e?{samePersonAs:b.elements.same.value||null}:{},...r?{password:Ue(b)}:{}}),await I(b,e),h(s("users.kept",{name:f}))},o);return a`<${k} small title=${e?.name??s("users.new")} onClose=${l}>
    <form onSubmit=${i}>
      ${!e&&a`<label class="field"><span>${s("signin.name")}</span>
        <input name="user" required maxlength="100" autocomplete="off" autocapitalize="none" spellcheck=${!1} /></label>`}
      <${W} all=${n} given=${e?.roles} namespaces=${m??[]} />
      ${e&&a`
        <${Rs} user=${e} names=${t} />
        <label><input name="disabled" type="checkbox" defaultChecked=${e.disabled} /> ${s("users.disable")}</label>
        <${F} user=${e} />
        <label><input name="fresh" type="checkbox" checked=${r} onChange=${u=>d(u.target.checked)} />
          ${" "}${s("users.fresh")}</label>`}
      ${r&&a`<${je} />`}
      ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${l}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${p}>${s("access.save")}</button>
      </div>
    </form>
  </${k}>`}const ie=["users","roles","tokens","why","audit"],Ds=30;function Os({shown:e}){return a`<nav class="row tabs" aria-label=${s("access.parts")}>${ie.map(t=>a`
    <a href=${D("access",t)} aria-current=${t===e?"page":void 0}>${s(`access.${t}`)}</a>`)}</nav>`}function qs(){const{answer:e,error:t,refresh:n}=T(Le,Ds);if(!e)return a`<${H} title=${s("nav.access")} error=${t} />`;const l=ie.find(r=>r===R.value.rest[0])??"users",o=Be(e.roles);return a`<div class="page">
    <h1>${s("nav.access")}</h1>
    <${Os} shown=${l} />
    <${_e} roles=${e.roles} brief=${l!=="users"} onChanged=${n} />
    <section class="panel part">
      ${l==="users"&&a`<${xs} roles=${o} />`}
      ${l==="roles"&&a`<${cs} roles=${e.roles} onChanged=${n} />`}
      ${l==="tokens"&&a`<${ne} roles=${o} />`}
      ${l==="why"&&a`<${is} />`}
      ${l==="audit"&&a`<${os} />`}
    </section>
  </div>`}function Ps(){const e=z("administer","server");return G.value?.signInRequired?e.allowed?a`<${qs} />`:e.because?a`<div class="page"><h1>${s("nav.access")}</h1>
    <section class="panel part"><${ne} roles=${G.value.roles} /></section></div>`:a`<${H} title=${s("nav.access")} />`:a`<div class="page"><h1>${s("nav.access")}</h1><${Ie} /></div>`}export{Ps as AccessPage};

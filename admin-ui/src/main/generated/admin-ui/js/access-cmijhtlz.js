import{html as a,useState as g,useRef as $e}from"../vendor/ui.js";import{t as s,d0 as I,r as T,d1 as de,P as R,d2 as L,X as M,d3 as B,d4 as ue,m as _,d5 as me,b as D,ck as pe,d6 as A,aD as be,d7 as ve,K as h,cv as y,d8 as U,d9 as ke,da as fe,db as ge,dc as he,aj as C,o as we,a3 as S,dd as V,de as ye,df as j,bQ as O,dg as Ce,E as f,dh as Se,di as xe,dj as Te,ao as z,dk as Re,dl as De,dm as Oe,dn as K,dp as qe,dq as Pe,dr as Ee,ds as Me,b0 as Ae,dt as Ue,du as je,dv as Ne,dw as Fe,dx as Ie,dy as Le,f as G,bP as Be,bO as H,dz as _e,dA as Ve,dB as ze}from"./app.js";function q({title:e,columns:t,rows:n,empty:l}){return n.length?a`<div class="scroll" tabindex="0" role="group" aria-label=${e}><table>
    <thead><tr>${t.map(o=>a`<th scope="col">${o?s(`access.${o}`):a`<span class="unseen">${s("access.actions")}</span>`}</th>`)}</tr></thead>
    <tbody>${n.map(({key:o,cells:[r,...d]})=>a`<tr key=${o}><th scope="row">${r}</th>
      ${d.map(m=>a`<td>${m}</td>`)}</tr>`)}</tbody>
  </table></div>`:a`<p class="empty">${l}</p>`}const w=({name:e,of:t,danger:n,onClick:l})=>a`<button type="button" class=${n?"plain danger":"plain"}
  aria-label=${`${s(`access.${e}`)} ${t}`} onClick=${l}>${s(`access.${e}`)}</button>`,Ke=["admin","publisher","editor","viewer","service"],P=({role:e,given:t,children:n})=>a`<label class="choice"><input type="checkbox" name="role" value=${e} defaultChecked=${t.includes(e)} />
  <span>${n}</span></label>`;function W({all:e,given:t=[],namespaces:n=[]}){const l=n.map(({name:o})=>I(o));return a`${n.length>0&&a`<fieldset><legend>${s("access.edits.several")}</legend><div class="row namespace-roles">
      ${n.map(({name:o})=>a`<${P} key=${o} role=${I(o)} given=${t}>${o}</${P}>`)}</div></fieldset>`}
    <fieldset><legend>${s("access.roles")}</legend>${[...new Set([...e,...t])].filter(o=>!l.includes(o)).map(o=>a`
      <${P} key=${o} role=${o} given=${t}>${o} <span class="quiet">${Ke.includes(o)&&`– ${s(`roles.about.${o}`)}`}</span></${P}>`)}</fieldset>`}const J=e=>[...new Set(new FormData(e).getAll("role").map(String).filter(Boolean))],Q=e=>e.length?e.map(t=>a`<span class="badge flat">${t}</span> `):"–",Ge=15,E=500,X=1e4,Y=60,Z=["since","until"],He=6e4,We=e=>e?A(e).slice(0,16).replace(" ","T"):"",Je=(e,t)=>String(Date.parse(t)+(e==="until"?He-1:0)),Qe=e=>{e.preventDefault();const t=[...new FormData(e.target)].map(([n,l])=>[n,String(l).trim()]).filter(([,n])=>n).map(([n,l])=>[n,Z.includes(n)?Je(n,l):l]);location.hash=`${D("access","audit")}?${new URLSearchParams(t)}`};function Xe({target:e}){const t=fe(e);return t?a`<a class="mono" href=${D("config",...t)}>${e}</a>`:a`<span class="mono">${e}</span>`}const ee=["when","who","address","door","action","target","result"],se=e=>e.says&&e.way!=="UI"?`${e.way} (${e.says.split(" ")[0]})`:e.way||e.door,Ye=({record:e})=>a`<span title=${e.says&&s("audit.says",{says:e.says})}>${se(e)}</span>`,Ze={csv:e=>ge([[...ee,"way"].map(t=>s(`access.${t}`)),...e.map(t=>[A(t.timeMs),t.who,t.from,t.door,t.action,t.target,es(t),se(t)])]),jsonl:ve},es=e=>e.detail?`${e.result}: ${e.detail}`:e.result,ss=["done","refused"],as=(e,t)=>e&&["none","true"].includes(t)?s(`detail.${t}`):e.endsWith("Ms")?t.replace(/^\d{1,15}\b/,n=>y(Number(n))):t,ts=e=>he(e).map(({field:t,values:n})=>[t&&s(`detail.${t}`),n.map(l=>as(t,l)).join(" → ")].filter(Boolean).join(" ")).join(", ");function ns({record:e}){const[,t]=/^refused (\d+) times$/.exec(e.result)??[];return a`<span title=${e.detail}>${t?s("outcome.times",{n:M(Number(t))}):ss.includes(e.result)?s(`outcome.${e.result}`):e.result}${e.detail&&` · ${ts(e.detail)}`}</span>`}const ae=e=>L.includes(e)?s(`did.${e}`):e;function os({load:e}){const[t,n]=g(!1),l=async o=>{n(!0);try{const r=await e();be(`audit-${A(Date.now()).slice(0,10)}.${o}`,new Blob([Ze[o](r)])),h(s("audit.saved",{n:M(r.length)}))}catch(r){h(r.message,"bad")}n(!1)};return a`<${pe} id="audit-download" icon="download" label=${s("file.save")} text=${s(t?"loading":"file.save")}
    items=${["csv","jsonl"].map(o=>({id:`audit-${o}`,name:s(`audit.${o}`),icon:"download",disabled:t,act:()=>l(o)}))} />`}function ls(){const{answer:e}=R(()=>B({}),Y),t=new Map(e?.tokens.map(n=>[`token ${n.id}`,n.name]));return n=>t.get(n.who)??n.who}function is(){const e=T.value.query.get("who")??"",t=T.value.query.get("target")??"",n=T.value.query.get("action")??"",{since:l,until:o}=de(T.value.query),r=!!(e||t||n||l||o),d=ls(),m=({records:c})=>c.filter($=>_(e,$.who,d($))&&me($).some(x=>_(t,x))),i=c=>ue({limit:c,action:n,since:l,until:o}),{answer:p,error:v}=R(()=>i(r?X:E),r?Y:Ge,[r,n,l,o]),u=p&&m(p).slice(0,E),b=(c,$)=>a`<time title=${y(c.timeMs)}>${$>0&&U(u[$-1].timeMs)===U(c.timeMs)?"":a`<div>${U(c.timeMs)}</div>`}${ke(c.timeMs)}</time>`,k=(c,$)=>({key:c.number??c.zxid+c.target,cells:[b(c,$),a`<span title=${c.who}>${d(c)}</span>`,c.from||"–",a`<${Ye} record=${c} />`,ae(c.action),a`<${Xe} target=${c.target} />`,a`<${ns} record=${c} />`]});return a`
    <h2>${s("access.audit")}</h2>
    <form class="question" key=${[e,n,t,l,o].join(" ")} onSubmit=${Qe}>
      <label class="field"><span>${s("access.who")}</span><input name="who" type="search" defaultValue=${e} /></label>
      <label class="field"><span>${s("access.action")}</span><select name="action">
        <option value="">${s("audit.any")}</option>
        ${L.map(c=>a`<option value=${c} selected=${c===n}>${ae(c)}</option>`)}</select></label>
      <label class="field"><span>${s("access.target")}</span>
        <input name="target" type="search" defaultValue=${t} placeholder="config:orders/pool.max" /></label>
      ${Z.map(c=>a`<label class="field"><span>${s(`audit.${c}`)}</span>
        <input name=${c} type="datetime-local" defaultValue=${We({since:l,until:o}[c])} /></label>`)}
      <button type="submit">${s("audit.filter")}</button>
      <${os} load=${async()=>m(await i(X))} />
    </form>
    ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
    ${p&&a`<${q} title=${s("access.audit")} columns=${ee} rows=${u.map(k)} empty=${s("audit.none")} />`}
    ${u?.length===E&&a`<p class="quiet">${s("audit.cut",{n:M(E)})}</p>`}`}const rs=["read","write","lock","administer"];function cs(){const[e,t]=g(null),{submit:n,busy:l,error:o}=C(r=>{const{who:d,verb:m,target:i}=r.target.elements;return t(null),we(m.value,i.value.trim(),d.value.trim())},t);return a`
    <h2>${s("access.why")}</h2>
    <form class="question" onSubmit=${n}>
      <label class="field"><span>${s("why.who")}</span><input name="who" required autocomplete="off" /></label>
      <label class="field"><span>${s("why.verb")}</span>
        <select name="verb">${rs.map(r=>a`<option value=${r}>${s(`why.${r}`)}</option>`)}</select></label>
      <label class="field"><span>${s("why.target")}</span>
        <input name="target" required autocomplete="off" placeholder="orders/pool.max" /></label>
      <button class="primary" type="submit" disabled=${l}>${s("why.ask")}</button>
    </form>
    <p class="quiet">${s("why.hint")}</p>
    <div role="status">${o?a`<div class="banner bad">${o.message}</div>`:e&&a`
      <div class="banner ${e.allowed?"ok":"bad"}"><strong>${s(e.allowed?"why.yes":"why.no")}</strong>
        <span>${e.because}</span></div>`}</div>`}const te=["config","locks","tree","cluster"];function $s({area:e,rules:t}){const n=xe(t).filter(l=>l.area===e&&l.names.length).reverse();return n.length?a`${n.map(({verb:l,names:o})=>a`<div>${s(`why.${e==="locks"&&l==="write"?"lock":l}`)}${" "}<span class="mono quiet">${o.every(Boolean)?o.join(", "):e==="cluster"?"":s("access.everything")}</span></div>`)}`:a`<span class="quiet">–</span>`}function ds({roles:e,onChanged:t}){const[n,l]=g(null),o=()=>l(null),r=()=>{o(),t()},d=async()=>{await Se(n?.role.name),h(s("roles.removed",{name:n?.role.name}))},m=i=>({key:i.name,cells:[a`<span class="whole">${i.name}</span>`,...te.map(p=>a`<${$s} area=${p} rules=${i.rules} />`),i.builtIn?a`<span class="quiet">${s("roles.fixed")}</span>`:a`<div class="row-actions">
      <${w} name="edit" of=${i.name} onClick=${()=>l({kind:"edit",role:i})} />
      ${i.name!==V&&a`<${w} name="remove" of=${i.name} danger onClick=${()=>l({kind:"remove",role:i})} />`}</div>`]});return a`
    <div class="heading"><h2>${s("access.roles")}</h2>
      <button type="button" id="new-role" onClick=${()=>l({kind:"edit"})}>${s("roles.new")}</button></div>
    <p class="quiet">${s("roles.text")}</p>
    <${q} title=${s("access.roles")} columns=${["role",...te.map(i=>`area.${i}`),""]} rows=${e.map(m)} />
    <p class="quiet">${s("roles.anonymous")}</p>
    ${n?.kind==="edit"&&a`<${us} role=${n.role} names=${e.map(i=>i.name)} onClose=${o} onDone=${r} />`}
    ${n?.kind==="remove"&&a`<${S} title=${s("roles.remove",{name:n.role.name})} danger
      text=${s("roles.remove.text")} go=${s("access.remove")} act=${d} onClose=${r} />`}`}function us({role:e,names:t,onClose:n,onDone:l}){const[o,r]=g(e?.rules.join(`
`)??""),d=ye(j(o)),m=O(),i=b=>{if(!b.target.value)return;const k=`config:${b.target.value}`;r([...new Set([...j(o),`read ${k}`,`write ${k}`])].join(`
`))},{submit:p,busy:v,error:u}=C(async b=>{const k=e?.name??b.target.elements.name.value.trim();if(!e&&t.includes(k))throw new Error(s("roles.taken",{name:k}));await Ce(k,j(o),e?.version??0),h(s("roles.kept",{name:k}))},l);return a`<${f} small title=${e?.name??s("roles.new")} onClose=${n}>
    <form class="tight" onSubmit=${p}>
      ${e?.name===V&&a`<div class="banner warn">${s("roles.narrow")}</div>`}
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
  </${f}>`}function ms(e){const t=new FormData(e),n=r=>t.getAll(r),l=n("scope").join("").trim(),o=[...Te(n("namespace"),n("locks")[0]==="any",l),...J(e)];if(!o.length)throw new Error(s("tokens.roles.none"));return[...new Set(o)]}function ps({application:e,namespaces:t,roles:n,mayLockAny:l}){const[o,r]=g(null),d=l?["none","scope","any"]:["none","scope"],[m,i]=g("none"),p=o??[e.trim()].filter(c=>t.includes(c)),v=c=>r(p.includes(c)?p.filter($=>$!==c):[...p,c]),u=c=>i(c.currentTarget.value),b=t.map(c=>a`<label key=${c} class="choice"><input type="checkbox" name="namespace" value=${c}
      checked=${p.includes(c)} onChange=${()=>v(c)} /><span>${c}</span></label>`),k=a`<label class="field"><span>${s("tokens.scope")}</span>
    <input name="scope" required pattern=".*\\S.*" autocomplete="off" placeholder="prod" /></label>`;return a`<fieldset><legend>${s("tokens.namespaces")}</legend>
      <div class="row namespace-roles">${b.length?b:s("tokens.namespaces.none")}</div></fieldset>
    <label class="field"><span>${s("nav.locks")}</span>
      <select name="locks" value=${m} onChange=${u}>
        ${d.map(c=>a`<option value=${c}>${s(`tokens.locks.${c}`)}</option>`)}</select></label>
    ${m==="scope"&&k}
    <details><summary>${s("tokens.roles.other")}</summary><${W} all=${n} /></details>`}const bs=15,vs={neverExpires:"true",unusedDays:"90",orphaned:"true"};function ks(e,t,n){const{[t]:l,...o}=e;return l?o:{...e,[t]:n}}function ne({roles:e}){const t=O()?.map($=>$.name)??[],n=z("lock","lock:").allowed,[l,o]=g({}),{answer:r,error:d,refresh:m}=R(()=>B(l),bs,[l]),[i,p]=g(null),v=()=>p(null),u=()=>{v(),m()},b=$=>{p({kind:"made",token:$}),m()},k=async $=>{await Me(i?.token.id,$.target.elements.withTokens?.checked),h(s("tokens.revoked",{name:i?.token.name}))},c=$=>({key:$.id,cells:[$.name,a`<span class="mono">${$.id}</span>`,Q($.roles),a`${$.madeBy}${$.makerGone&&a` <span class="badge warn">${s("tokens.gone")}</span>`}`,y($.madeMs),a`${$.expiresMs?y($.expiresMs):a`<span class="badge warn">${s("tokens.forever")}</span>`}
      ${$.expired&&a` <span class="badge warn">${s("tokens.expired")}</span>`}
      ${$.overlap&&a`<${gs} overlap=${$.overlap} />`}`,$.lastUsedMs?new Date($.lastUsedMs).toISOString().slice(0,10):"–",a`<div class="row-actions">
      ${$.overlap&&a`<${w} name="endOverlap" of=${$.name} onClick=${()=>p({kind:"endOverlap",token:$})} />`}
      <${w} name="rotate" of=${$.name} onClick=${()=>p({kind:"rotate",token:$})} />
      <${w} name="revoke" of=${$.name} danger onClick=${()=>p({kind:"revoke",token:$})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.tokens")}</h2>
      <button type="button" id="new-token" onClick=${()=>p({kind:"make"})}>${s("tokens.new")}</button></div>
    <p class="quiet">${s("tokens.text")}</p>
    <fieldset id="tokens-only" class="row"><legend>${s("tokens.only")}</legend>${Object.entries(vs).map(([$,x])=>a`
      <label class="whole"><input type="checkbox" checked=${$ in l} onChange=${()=>o(ks(l,$,x))} /> ${s(`tokens.only.${$}`)}</label>`)}</fieldset>
    ${d&&a`<div class="banner bad" role="alert">${d.message}</div>`}
    ${r&&a`<${q} title=${s("access.tokens")} columns=${["token","id","roles","maker","made","expires","used",""]}
      rows=${[...r.tokens].sort(($,x)=>$.name.localeCompare(x.name)).map(c)} empty=${s(Object.keys(l).length?"tokens.none.only":"tokens.none")} />`}
    ${i?.kind==="make"&&a`<${ws} grantable=${{namespaces:t,roles:e,mayLockAny:n}} onClose=${v} onMade=${b} />`}
    ${i?.kind==="rotate"&&a`<${hs} token=${i.token} onClose=${v} onRotated=${b} />`}
    ${i?.kind==="endOverlap"&&a`<${S} title=${s("tokens.endOverlap",{name:i.token.name})} danger
      text=${s(i.token.overlap.inUse?"tokens.endOverlap.inUse":"tokens.endOverlap.text")} go=${s("access.endOverlap")}
      act=${()=>Re(i.token.id)} onClose=${u} />`}
    ${i?.kind==="made"&&a`<${Cs} token=${i.token} onClose=${v} />`}
    ${i?.kind==="revoke"&&a`<${S} title=${s("tokens.revoke",{name:i.token.name})} danger
      text=${s("tokens.revoke.text")} go=${s("access.revoke")} act=${k} onClose=${u}>
      <${fs} login=${i.token} listed=${r?.tokens??[]} /></${S}>`}`}function fs({login:e,listed:t}){const[n,l]=[e.createdTokens,e.rotatedTokens].map(o=>(o??[]).map(r=>t.find(d=>d.id===r)?.name??r).join(", "));return a`${n&&a`<p>${s("tokens.surviving",{names:n})}</p>
    <label><input name="withTokens" type="checkbox" /> ${s("tokens.surviving.revoke")}</label>`}
    ${l&&a`<p>${s("tokens.surviving.rotated",{names:l})}</p>`}`}const oe=e=>e?s("tokens.days",{n:e}):s("tokens.forever");function gs({overlap:e}){const t=e.lastUsedMs?s("tokens.previous.unusedSince",{time:y(e.lastUsedMs)}):s("tokens.previous.unused");return a`<div class="quiet">${s("tokens.previous",{time:y(e.untilMs)})}</div>
    <span class=${e.inUse?"badge warn":"badge"}>${e.inUse?s("tokens.previous.inUse"):t}</span>`}function hs({token:e,onClose:t,onRotated:n}){const{submit:l,busy:o,error:r}=C(d=>{const{overlap:m,life:i}=d.target.elements;return qe(e.id,Pe(Number(m.value),i.value==="same"?null:Number(i.value)))},n);return a`<${f} small title=${s("tokens.rotate",{name:e.name})} onClose=${t}>
    <form onSubmit=${l}>
      <p>${s("tokens.rotate.text")}</p>
      <label class="field"><span>${s("tokens.overlap")}</span>
        <select name="overlap">${Ee.map(d=>a`<option value=${d} selected=${d===24}>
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
  </${f}>`}function ws({grantable:e,onClose:t,onMade:n}){const[l,o]=g(""),{submit:r,busy:d,error:m}=C(i=>{const{name:p,life:v}=i.target.elements;return De(Oe(p.value,ms(i.target),Number(v.value)))},n);return a`<${f} small title=${s("tokens.new")} onClose=${t}>
    <form onSubmit=${r}>
      <label class="field"><span>${s("tokens.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" onInput=${i=>o(i.target.value)} /></label>
      <${ps} application=${l} ...${e} />
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life" defaultValue="90">${K.map(i=>a`<option value=${i} selected=${i===90}>
          ${oe(i)}</option>`)}</select></label>
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${d}>${s("create")}</button>
      </div>
    </form>
  </${f}>`}async function ys(e){try{return await navigator.clipboard.writeText(e),!0}catch{return document.execCommand("copy")}}function Cs({token:e,onClose:t}){const n=$e(null),l=async()=>{n.current.select(),h(s(await ys(e.token)?"tokens.copied":"tokens.selected"))};return a`<${f} small title=${e.name} onClose=${t}>
    <form class="tight" method="dialog">
      <p>${s("tokens.once")}</p>
      <div class="row"><input id="token" ref=${n} class="mono" readonly aria-label=${s("access.token")} value=${e.token} />
        <button type="button" id="copy" onClick=${l}>${s("tokens.copy")}</button></div>
      ${e.overlap&&a`<p>${s("tokens.previous",{time:y(e.overlap.untilMs)})}</p>`}
      <p class="quiet">${s("tokens.use")} <code>Authorization: Bearer lk_…</code></p>
      <div class="actions"><button class="primary" type="submit">${s("tokens.done")}</button></div>
    </form>
  </${f}>`}const le=e=>e.rollouts.filter(t=>t.namespace!==void 0);function N({user:e}){if(!e?.rollouts?.length)return null;const t=e.rollouts.map(({namespace:n,number:l})=>n===void 0?s("users.rollouts.hidden"):`${n} #${l}`);return a`<p>${s("users.rollouts",{names:t.join(", ")})}</p>
    ${le(e).length>0&&a`<label><input name="abortRollouts" type="checkbox" /> ${s("users.rollouts.abort")}</label>`}`}async function F(e,t){if(!e.elements.abortRollouts?.checked)return;const n=await Promise.allSettled(le(t).map(({namespace:l,number:o})=>Ae(l,o,"abort",{})));for(const l of n)if(l.status==="rejected")throw l.reason}const Ss=15,xs=e=>`${D("access","audit")}?who=${encodeURIComponent(e)}`;function Ts({roles:e}){O();const{answer:t,error:n,refresh:l}=R(Ue,Ss),[o,r]=g(null),d=()=>r(null),m=()=>{d(),l()},i=async u=>{await Le(o?.user.name,re(u.target)),await F(u.target,o?.user),h(s("users.removed",{name:o?.user.name}))},p=u=>u.disabled?a`<span class="badge warn">${s("users.disabled")}</span>`:s(u.hasPassword?"users.active":"users.nopassword"),v=u=>({key:u.name,cells:[u.name,Q(u.roles),a`${p(u)}${u.samePerson.length>0&&a`<div class="quiet">${s("users.same",{names:u.samePerson.join(", ")})}</div>`}`,a`<div class="row-actions"><a href=${xs(u.name)} aria-label=${s("users.did.of",{name:u.name})}>${s("users.did")}</a>
      <${w} name="edit" of=${u.name} onClick=${()=>r({kind:"edit",user:u})} />
      <${w} name="signout" of=${u.name} onClick=${()=>r({kind:"signout",user:u})} />
      <${w} name="remove" of=${u.name} danger onClick=${()=>r({kind:"remove",user:u})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.users")}</h2>
      <button type="button" id="new-user" onClick=${()=>r({kind:"edit"})}>${s("users.new")}</button></div>
    ${n&&a`<div class="banner bad" role="alert">${n.message}</div>`}
    ${t&&a`<${q} title=${s("access.users")} columns=${["user","roles","state",""]} rows=${t.users.map(v)} />`}
    ${o?.kind==="edit"&&a`<${Os} user=${o.user} names=${(t?.users??[]).map(u=>u.name)} roles=${e}
      onClose=${d} onDone=${m} />`}
    ${o?.kind==="signout"&&a`<${Rs} user=${o.user} all=${t?.users??[]} onClose=${d} onDone=${m} />`}
    ${o?.kind==="remove"&&a`<${S} title=${s("users.remove",{name:o.user.name})} danger
      text=${s("users.remove.text")} go=${s("access.remove")} act=${i} onClose=${m}><${ie} tokens=${o.user.tokens} /><${N} user=${o.user} /></${S}>`}`}const ie=({tokens:e})=>e.length>0&&a`<p>${s("users.tokens",{names:e.map(t=>t.name).join(", ")})}</p>
  ${["revoke","keep"].map(t=>a`<label><input name="tokens" type="radio" value=${t} required /> ${s(`users.tokens.${t}`)}</label>`)}`,re=e=>e.elements.tokens&&e.elements.tokens.value==="revoke";function Rs({user:e,all:t,onClose:n,onDone:l}){const o=t.filter(i=>[e.name,...e.samePerson].includes(i.name)).flatMap(i=>i.tokens),{submit:r,busy:d,error:m}=C(async i=>{const{disable:p}=i.target.elements,{users:v}=await Ie(e.name,{withTokens:re(i.target),disable:p.checked});await F(i.target,e),h(s("users.signedout",{names:v.map(u=>u.name).join(", ")}))},l);return a`<${f} small title=${s("users.signout",{name:[e.name,...e.samePerson].join(", ")})} onClose=${n}>
    <form onSubmit=${r}>
      <p>${s("users.signout.text")}</p>
      <label><input name="disable" type="checkbox" /> ${s("users.signout.disable")}</label>
      <${ie} tokens=${o} />
      <${N} user=${e} />
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="danger" type="submit" disabled=${d}>${s("access.signout")}</button>
      </div>
    </form>
  </${f}>`}const Ds=({user:e,names:t})=>a`<label class="field"><span>${s("users.sameas")}</span>
  <select name="same">
    <option value="" selected=${!e.samePersonAs}>${s("users.sameas.found")}</option>
    <option value=${e.name} selected=${e.samePersonAs===e.name}>${s("users.sameas.nobody")}</option>
    ${t.filter(n=>n!==e.name).map(n=>a`<option value=${n} selected=${e.samePersonAs===n}>${n}</option>`)}
  </select></label>`;function Os({user:e,names:t,roles:n,onClose:l,onDone:o}){const[r,d]=g(!e),m=O(),{submit:i,busy:p,error:v}=C(async u=>{const b=u.target,k=e?.name??b.elements.user.value.trim();if(!e&&t.includes(k))throw new Error(s("users.taken",{name:k}));await je(k,{roles:J(b),disabled:b.elements.disabled?.checked??!1,version:e?.version??0,...e?{samePersonAs:b.elements.same.value||null}:{},...r?{password:Ne(b)}:{}}),await F(b,e),h(s("users.kept",{name:k}))},o);return a`<${f} small title=${e?.name??s("users.new")} onClose=${l}>
    <form onSubmit=${i}>
      ${!e&&a`<label class="field"><span>${s("signin.name")}</span>
        <input name="user" required maxlength="100" autocomplete="off" autocapitalize="none" spellcheck=${!1} /></label>`}
      <${W} all=${n} given=${e?.roles} namespaces=${m??[]} />
      ${e&&a`
        <${Ds} user=${e} names=${t} />
        <label><input name="disabled" type="checkbox" defaultChecked=${e.disabled} /> ${s("users.disable")}</label>
        <${N} user=${e} />
        <label><input name="fresh" type="checkbox" checked=${r} onChange=${u=>d(u.target.checked)} />
          ${" "}${s("users.fresh")}</label>`}
      ${r&&a`<${Fe} />`}
      ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${l}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${p}>${s("access.save")}</button>
      </div>
    </form>
  </${f}>`}const ce=["users","roles","tokens","why","audit"],qs=30;function Ps({shown:e}){return a`<nav class="row tabs" aria-label=${s("access.parts")}>${ce.map(t=>a`
    <a href=${D("access",t)} aria-current=${t===e?"page":void 0}>${s(`access.${t}`)}</a>`)}</nav>`}function Es(){const{answer:e,error:t,refresh:n}=R(_e,qs);if(!e)return a`<${H} title=${s("nav.access")} error=${t} />`;const l=ce.find(d=>d===T.value.rest[0])??"users",o=Ve(e.roles),r=ze(e.roles);return a`<div class="page">
    <h1>${s("nav.access")}</h1>
    <${Ps} shown=${l} />
    ${r.length>0&&a`<div class="banner warn" id="client-port" role="status">${s("port.open",{rules:r.join(", ")})}</div>`}
    <section class="panel part">
      ${l==="users"&&a`<${Ts} roles=${o} />`}
      ${l==="roles"&&a`<${ds} roles=${e.roles} onChanged=${n} />`}
      ${l==="tokens"&&a`<${ne} roles=${o} />`}
      ${l==="why"&&a`<${cs} />`}
      ${l==="audit"&&a`<${is} />`}
    </section>
  </div>`}function Ms(){const e=z("administer","server");return G.value?.signInRequired?e.allowed?a`<${Es} />`:e.because?a`<div class="page"><h1>${s("nav.access")}</h1>
    <section class="panel part"><${ne} roles=${G.value.roles} /></section></div>`:a`<${H} title=${s("nav.access")} />`:a`<div class="page"><h1>${s("nav.access")}</h1><${Be} /></div>`}export{Ms as AccessPage};

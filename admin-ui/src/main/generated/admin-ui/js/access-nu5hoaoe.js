import{html as a,useState as g,useRef as de}from"../vendor/ui.js";import{aa as ue,ac as me,t as s,df as B,r as x,dg as pe,a8 as R,dh as _,Z as T,di as be,m as V,dj as ve,b as D,cD as fe,dk as N,aI as ke,dl as ge,M as h,cL as y,dm as U,dn as he,k as we,dp as ye,ao as C,j as Ce,a4 as S,dq as z,dr as Se,ds as j,c1 as O,dt as xe,G as k,du as Re,dv as Te,dw as De,at as G,dx as Oe,E as H,dy as qe,dz as Pe,dA as Ee,dB as K,dC as Me,dD as Ae,dE as Ne,dF as Ue,b5 as je,dG as Fe,dH as Ie,dI as Le,dJ as Be,dK as _e,dL as Ve,f as J,c0 as ze,b$ as W,dM as Ge,dN as He,dO as Ke}from"./app.js";import"../vendor/diff.js";function q({title:e,columns:n,rows:t,empty:o}){const l=ue(t);return t.length?a`<div class="scroll" tabindex="0" role="group" aria-label=${e}><table>
    <thead><tr>${n.map(r=>a`<th scope="col">${r?s(`access.${r}`):a`<span class="unseen">${s("access.actions")}</span>`}</th>`)}</tr></thead>
    <tbody>${l.rows.map(({key:r,cells:[$,...m]})=>a`<tr key=${r}><th scope="row">${$}</th>
      ${m.map(i=>a`<td>${i}</td>`)}</tr>`)}</tbody>
  </table></div><${me} ...${l} />`:a`<p class="empty">${o}</p>`}const w=({name:e,of:n,danger:t,onClick:o})=>a`<button type="button" class=${t?"plain danger":"plain"}
  aria-label=${`${s(`access.${e}`)} ${n}`} onClick=${o}>${s(`access.${e}`)}</button>`,Je=["admin","publisher","editor","viewer","service"],P=({role:e,given:n,children:t})=>a`<label class="choice"><input type="checkbox" name="role" value=${e} defaultChecked=${n.includes(e)} />
  <span>${t}</span></label>`;function Y({all:e,given:n=[],namespaces:t=[]}){const o=t.map(({name:l})=>B(l));return a`${t.length>0&&a`<fieldset><legend>${s("access.edits.several")}</legend><div class="row namespace-roles">
      ${t.map(({name:l})=>a`<${P} key=${l} role=${B(l)} given=${n}>${l}</${P}>`)}</div></fieldset>`}
    <fieldset><legend>${s("access.roles")}</legend>${[...new Set([...e,...n])].filter(l=>!o.includes(l)).map(l=>a`
      <${P} key=${l} role=${l} given=${n}>${l} <span class="quiet">${Je.includes(l)&&`– ${s(`roles.about.${l}`)}`}</span></${P}>`)}</fieldset>`}const Z=e=>[...new Set(new FormData(e).getAll("role").map(String).filter(Boolean))],Q=e=>e.length?e.map(n=>a`<span class="badge flat">${n}</span> `):"–",We=15,E=500,X=1e4,Ye=60,ee=["since","until"],Ze=6e4,Qe=e=>e?N(e).slice(0,16).replace(" ","T"):"",Xe=(e,n)=>String(Date.parse(n)+(e==="until"?Ze-1:0)),es=e=>{e.preventDefault();const n=[...new FormData(e.target)].map(([t,o])=>[t,String(o).trim()]).filter(([,t])=>t).map(([t,o])=>[t,ee.includes(t)?Xe(t,o):o]);location.hash=`${D("access","audit")}?${new URLSearchParams(n)}`},F=3,M=(e,n)=>n?`${n} (${e})`:e;function ss({record:{target:e,targetName:n,namespace:t,keys:o=[]}}){const l=(r,$)=>a`<a href=${D("config",t,r)}>${$}</a> `;return o.length===1&&e===we(t,o[0])?a`<span class="mono">${l(o[0],e)}</span>`:a`<span class="mono">${M(e,n)}</span>
    <div class="mono">${o.slice(0,F).map(r=>l(r,r))}${o.length>F&&`+${T(o.length-F)}`}</div>`}const se=["when","who","address","door","action","target","result"],ae=e=>e.says&&e.way!=="UI"?`${e.way} (${e.says.split(" ")[0]})`:e.way||e.door,as=({record:e})=>a`<span title=${e.says&&s("audit.says",{says:e.says})}>${ae(e)}</span>`,ns=e=>[N(e.timeMs),M(e.who,e.whoName),e.from,e.door,e.action,M(e.target,e.targetName),e.detail?`${e.result}: ${e.detail}`:e.result,ae(e),(e.keys??[]).map(n=>`${e.namespace}/${n}`).join(`
`)],ts={csv:e=>ye([[...se,"way","keys"].map(n=>s(`access.${n}`)),...e.map(ns)]),jsonl:ge},os=["done","begun","refused"];function ls({count:e,result:n,detail:t}){const o=os.includes(n)?s(`outcome.${n}`):n;return[e?s("outcome.times",{n:T(e)}):o,t].filter(Boolean).join(" · ")}const ne=e=>_.includes(e)?s(`did.${e}`):e;function is({load:e}){const[n,t]=g(!1),o=async l=>{t(!0);try{const r=await e();ke(`audit-${N(Date.now()).slice(0,10)}.${l}`,new Blob([ts[l](r)])),h(s("audit.saved",{n:T(r.length)}))}catch(r){h(r.message,"bad")}t(!1)};return a`<${fe} id="audit-download" icon="download" label=${s("file.save")} text=${s(n?"loading":"file.save")}
    items=${["csv","jsonl"].map(l=>({id:`audit-${l}`,name:s(`audit.${l}`),icon:"download",disabled:n,act:()=>o(l)}))} />`}function rs(){const e=x.value.query.get("who")??"",n=x.value.query.get("target")??"",t=x.value.query.get("action")??"",{since:o,until:l}=pe(x.value.query),r=!!(e||n||t||o||l),$=({records:c})=>c.filter(p=>V(e,p.who,p.whoName)&&V(n,...ve(p))),m=c=>be({limit:c,action:t,since:o,until:l}),{answer:i,error:b}=R(()=>m(r?X:E),r?Ye:We,[r,t,o,l]),f=i&&$(i).slice(0,E),d=(c,p)=>a`<time title=${y(c.timeMs)}>${p>0&&U(f[p-1].timeMs)===U(c.timeMs)?"":a`<div>${U(c.timeMs)}</div>`}${he(c.timeMs)}</time>`,v=(c,p)=>({key:c.number??c.zxid+c.target,cells:[d(c,p),M(c.who,c.whoName),c.from||"–",a`<${as} record=${c} />`,ne(c.action),a`<${ss} record=${c} />`,ls(c)]});return a`
    <h2>${s("access.audit")}</h2>
    <form class="question" key=${[e,t,n,o,l].join(" ")} onSubmit=${es}>
      <label class="field"><span>${s("access.who")}</span><input name="who" type="search" defaultValue=${e} /></label>
      <label class="field"><span>${s("access.action")}</span><select name="action">
        <option value="">${s("audit.any")}</option>
        ${_.map(c=>a`<option value=${c} selected=${c===t}>${ne(c)}</option>`)}</select></label>
      <label class="field"><span>${s("access.target")}</span>
        <input name="target" type="search" defaultValue=${n} placeholder="config:orders/pool.max" /></label>
      ${ee.map(c=>a`<label class="field"><span>${s(`audit.${c}`)}</span>
        <input name=${c} type="datetime-local" defaultValue=${Qe({since:o,until:l}[c])} /></label>`)}
      <button type="submit">${s("audit.filter")}</button>
      <${is} load=${async()=>$(await m(X))} />
    </form>
    ${b&&a`<div class="banner bad" role="alert">${b.message}</div>`}
    ${i&&a`<${q} title=${s("access.audit")} columns=${se} rows=${f.map(v)} empty=${s("audit.none")} />`}
    ${f?.length===E&&a`<p class="quiet">${s("audit.cut",{n:T(E)})}</p>`}`}const cs=["read","write","lock","administer"];function $s(){const[e,n]=g(null),{submit:t,busy:o,error:l}=C(r=>{const{who:$,verb:m,target:i}=r.target.elements;return n(null),Ce(m.value,i.value.trim(),$.value.trim())},n);return a`
    <h2>${s("access.why")}</h2>
    <form class="question" onSubmit=${t}>
      <label class="field"><span>${s("why.who")}</span><input name="who" required autocomplete="off" /></label>
      <label class="field"><span>${s("why.verb")}</span>
        <select name="verb">${cs.map(r=>a`<option value=${r}>${s(`why.${r}`)}</option>`)}</select></label>
      <label class="field"><span>${s("why.target")}</span>
        <input name="target" required autocomplete="off" placeholder="orders/pool.max" /></label>
      <button class="primary" type="submit" disabled=${o}>${s("why.ask")}</button>
    </form>
    <p class="quiet">${s("why.hint")}</p>
    <div role="status">${l?a`<div class="banner bad">${l.message}</div>`:e&&a`
      <div class="banner ${e.allowed?"ok":"bad"}"><strong>${s(e.allowed?"why.yes":"why.no")}</strong>
        <span>${e.because}</span></div>`}</div>`}const te=["config","locks","tree","cluster"];function ds({area:e,rules:n}){const t=Te(n).filter(o=>o.area===e&&o.names.length).reverse();return t.length?a`${t.map(({verb:o,names:l})=>a`<div>${s(`why.${e==="locks"&&o==="write"?"lock":o}`)}${" "}<span class="mono quiet">${l.every(Boolean)?l.join(", "):e==="cluster"?"":s("access.everything")}</span></div>`)}`:a`<span class="quiet">–</span>`}function us({roles:e,onChanged:n}){const[t,o]=g(null),l=()=>o(null),r=()=>{l(),n()},$=async()=>{await Re(t?.role.name),h(s("roles.removed",{name:t?.role.name}))},m=i=>({key:i.name,cells:[a`<span class="whole">${i.name}</span>`,...te.map(b=>a`<${ds} area=${b} rules=${i.rules} />`),i.builtIn?a`<span class="quiet">${s("roles.fixed")}</span>`:a`<div class="row-actions">
      <${w} name="edit" of=${i.name} onClick=${()=>o({kind:"edit",role:i})} />
      ${i.name!==z&&a`<${w} name="remove" of=${i.name} danger onClick=${()=>o({kind:"remove",role:i})} />`}</div>`]});return a`
    <div class="heading"><h2>${s("access.roles")}</h2>
      <button type="button" id="new-role" onClick=${()=>o({kind:"edit"})}>${s("roles.new")}</button></div>
    <p class="quiet">${s("roles.text")}</p>
    <${q} title=${s("access.roles")} columns=${["role",...te.map(i=>`area.${i}`),""]} rows=${e.map(m)} />
    <p class="quiet">${s("roles.anonymous")}</p>
    ${t?.kind==="edit"&&a`<${ms} role=${t.role} names=${e.map(i=>i.name)} onClose=${l} onDone=${r} />`}
    ${t?.kind==="remove"&&a`<${S} title=${s("roles.remove",{name:t.role.name})} danger
      text=${s("roles.remove.text")} go=${s("access.remove")} act=${$} onClose=${r} />`}`}function ms({role:e,names:n,onClose:t,onDone:o}){const[l,r]=g(e?.rules.join(`
`)??""),$=Se(j(l)),m=O(),i=v=>{if(!v.target.value)return;const c=`config:${v.target.value}`;r([...new Set([...j(l),`read ${c}`,`write ${c}`])].join(`
`))},{submit:b,busy:f,error:d}=C(async v=>{const c=e?.name??v.target.elements.name.value.trim();if(!e&&n.includes(c))throw new Error(s("roles.taken",{name:c}));await xe(c,j(l),e?.version??0),h(s("roles.kept",{name:c}))},o);return a`<${k} small title=${e?.name??s("roles.new")} onClose=${t}>
    <form class="tight" onSubmit=${b}>
      ${e?.name===z&&a`<div class="banner warn">${s("roles.narrow")}</div>`}
      ${!e&&a`<label class="field"><span>${s("roles.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" /></label>`}
      <label class="field"><span>${s("access.edits")}</span><select name="edits" onChange=${i}>
        <option value="">–</option>${(m??[]).map(v=>a`<option value=${v.name}>${v.name}</option>`)}</select></label>
      <label class="field"><span>${s("roles.rules")}</span>
        <textarea name="rules" rows="6" class="mono" spellcheck=${!1} value=${l} onInput=${v=>r(v.target.value)}></textarea></label>
      ${$.length>0&&a`<div class="banner warn" role="status">${s("roles.unseen",{names:$.join(", ")})}</div>`}
      <p class="quiet">${s("roles.hint")}</p>
      <ul class="rules mono quiet">${["read config:orders","write config:orders/db","lock lock:orders/*","administer server"].map(v=>a`<li>${v}</li>`)}</ul>
      ${d&&a`<div class="banner bad" role="alert">${d.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${f}>${s("access.save")}</button>
      </div>
    </form>
  </${k}>`}function ps(e){const n=new FormData(e),t=r=>n.getAll(r),o=t("scope").join("").trim(),l=[...De(t("namespace"),t("locks")[0]==="any",o),...Z(e)];if(!l.length)throw new Error(s("tokens.roles.none"));return[...new Set(l)]}function bs({application:e,namespaces:n,roles:t,mayLockAny:o}){const[l,r]=g(null),$=o?["none","scope","any"]:["none","scope"],[m,i]=g("none"),b=l??[e.trim()].filter(p=>n.includes(p)),f=p=>r(b.includes(p)?b.filter(u=>u!==p):[...b,p]),d=p=>i(p.currentTarget.value),v=n.map(p=>a`<label key=${p} class="choice"><input type="checkbox" name="namespace" value=${p}
      checked=${b.includes(p)} onChange=${()=>f(p)} /><span>${p}</span></label>`),c=a`<label class="field"><span>${s("tokens.scope")}</span>
    <input name="scope" required pattern=".*\\S.*" autocomplete="off" placeholder="prod" /></label>`;return a`<fieldset><legend>${s("tokens.namespaces")}</legend>
      <div class="row namespace-roles">${v.length?v:s("tokens.namespaces.none")}</div></fieldset>
    <label class="field"><span>${s("nav.locks")}</span>
      <select name="locks" value=${m} onChange=${d}>
        ${$.map(p=>a`<option value=${p}>${s(`tokens.locks.${p}`)}</option>`)}</select></label>
    ${m==="scope"&&c}
    <details><summary>${s("tokens.roles.other")}</summary><${Y} all=${t} /></details>`}const vs=15,fs={neverExpires:"true",unusedDays:"90",orphaned:"true"};function ks(e,n,t){const{[n]:o,...l}=e;return o?l:{...e,[n]:t}}function oe({roles:e}){const n=O()?.map(u=>u.name)??[],t=G("lock","lock:").allowed,[o,l]=g({}),{answer:r,error:$,refresh:m}=R(()=>Oe(o),vs,[o]),[i,b]=g(null),f=()=>b(null),d=()=>{f(),m()},v=u=>{b({kind:"made",token:u}),m()},c=async u=>{await Ue(i?.token.id,u.target.elements.withTokens?.checked),h(s("tokens.revoked",{name:i?.token.name}))},p=u=>({key:u.id,cells:[u.name,a`<span class="mono">${u.id}</span>`,Q(u.roles),a`${u.madeBy}${u.makerGone&&a` <span class="badge warn">${s("tokens.gone")}</span>`}`,y(u.madeMs),a`${u.expiresMs?y(u.expiresMs):a`<span class="badge warn">${s("tokens.forever")}</span>`}
      ${u.expired&&a` <span class="badge warn">${s("tokens.expired")}</span>`}
      ${u.overlap&&a`<${hs} overlap=${u.overlap} />`}`,u.lastUsedMs?new Date(u.lastUsedMs).toISOString().slice(0,10):"–",a`<div class="row-actions">
      ${u.overlap&&a`<${w} name="endOverlap" of=${u.name} onClick=${()=>b({kind:"endOverlap",token:u})} />`}
      <${w} name="rotate" of=${u.name} onClick=${()=>b({kind:"rotate",token:u})} />
      <${w} name="revoke" of=${u.name} danger onClick=${()=>b({kind:"revoke",token:u})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.tokens")}</h2>
      <button type="button" id="new-token" onClick=${()=>b({kind:"make"})}>${s("tokens.new")}</button></div>
    <p class="quiet">${s("tokens.text")}</p>
    <fieldset id="tokens-only" class="row"><legend>${s("tokens.only")}</legend>${Object.entries(fs).map(([u,A])=>a`
      <label class="whole"><input type="checkbox" checked=${u in o} onChange=${()=>l(ks(o,u,A))} /> ${s(`tokens.only.${u}`)}</label>`)}</fieldset>
    <${H} answer=${r} error=${$} refresh=${m} />
    ${r&&a`<${q} title=${s("access.tokens")} columns=${["token","id","roles","maker","made","expires","used",""]}
      rows=${[...r.tokens].sort((u,A)=>u.name.localeCompare(A.name)).map(p)} empty=${s(Object.keys(o).length?"tokens.none.only":"tokens.none")} />`}
    ${i?.kind==="make"&&a`<${ys} grantable=${{namespaces:n,roles:e,mayLockAny:t}} onClose=${f} onMade=${v} />`}
    ${i?.kind==="rotate"&&a`<${ws} token=${i.token} onClose=${f} onRotated=${v} />`}
    ${i?.kind==="endOverlap"&&a`<${S} title=${s("tokens.endOverlap",{name:i.token.name})} danger
      text=${s(i.token.overlap.inUse?"tokens.endOverlap.inUse":"tokens.endOverlap.text")} go=${s("access.endOverlap")}
      act=${()=>qe(i.token.id)} onClose=${d} />`}
    ${i?.kind==="made"&&a`<${Ss} token=${i.token} onClose=${f} />`}
    ${i?.kind==="revoke"&&a`<${S} title=${s("tokens.revoke",{name:i.token.name})} danger
      text=${s("tokens.revoke.text")} go=${s("access.revoke")} act=${c} onClose=${d}>
      <${gs} login=${i.token} listed=${r?.tokens??[]} /></${S}>`}`}function gs({login:e,listed:n}){const[t,o]=[e.createdTokens,e.rotatedTokens].map(l=>(l??[]).map(r=>n.find($=>$.id===r)?.name??r).join(", "));return a`${t&&a`<p>${s("tokens.surviving",{names:t})}</p>
    <label><input name="withTokens" type="checkbox" /> ${s("tokens.surviving.revoke")}</label>`}
    ${o&&a`<p>${s("tokens.surviving.rotated",{names:o})}</p>`}`}const le=e=>e?s("tokens.days",{n:e}):s("tokens.forever");function hs({overlap:e}){const n=e.lastUsedMs?s("tokens.previous.unusedSince",{time:y(e.lastUsedMs)}):s("tokens.previous.unused");return a`<div class="quiet">${s("tokens.previous",{time:y(e.untilMs)})}</div>
    <span class=${e.inUse?"badge warn":"badge"}>${e.inUse?s("tokens.previous.inUse"):n}</span>`}function ws({token:e,onClose:n,onRotated:t}){const{submit:o,busy:l,error:r}=C($=>{const{overlap:m,life:i}=$.target.elements;return Me(e.id,Ae(Number(m.value),i.value==="same"?null:Number(i.value)))},t);return a`<${k} small title=${s("tokens.rotate",{name:e.name})} onClose=${n}>
    <form onSubmit=${o}>
      <p>${s("tokens.rotate.text")}</p>
      <label class="field"><span>${s("tokens.overlap")}</span>
        <select name="overlap">${Ne.map($=>a`<option value=${$} selected=${$===24}>
          ${$?s("tokens.overlap.hours",{n:$}):s("tokens.overlap.none")}</option>`)}</select></label>
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life"><option value="same">${s("tokens.life.same")}</option>
          ${K.map($=>a`<option value=${$}>${le($)}</option>`)}</select></label>
      ${r&&a`<div class="banner bad" role="alert">${r.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${l}>${s("access.rotate")}</button>
      </div>
    </form>
  </${k}>`}function ys({grantable:e,onClose:n,onMade:t}){const[o,l]=g(""),{submit:r,busy:$,error:m}=C(i=>{const{name:b,life:f}=i.target.elements;return Pe(Ee(b.value,ps(i.target),Number(f.value)))},t);return a`<${k} small title=${s("tokens.new")} onClose=${n}>
    <form onSubmit=${r}>
      <label class="field"><span>${s("tokens.name")}</span>
        <input name="name" required maxlength="100" autocomplete="off" onInput=${i=>l(i.target.value)} /></label>
      <${bs} application=${o} ...${e} />
      <label class="field"><span>${s("tokens.life")}</span>
        <select name="life" defaultValue="90">${K.map(i=>a`<option value=${i} selected=${i===90}>
          ${le(i)}</option>`)}</select></label>
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${$}>${s("create")}</button>
      </div>
    </form>
  </${k}>`}async function Cs(e){try{return await navigator.clipboard.writeText(e),!0}catch{return document.execCommand("copy")}}function Ss({token:e,onClose:n}){const t=de(null),o=async()=>{t.current.select(),h(s(await Cs(e.token)?"tokens.copied":"tokens.selected"))};return a`<${k} small title=${e.name} onClose=${n}>
    <form class="tight" method="dialog">
      <p>${s("tokens.once")}</p>
      <div class="row"><input id="token" ref=${t} class="mono" readonly aria-label=${s("access.token")} value=${e.token} />
        <button type="button" id="copy" onClick=${o}>${s("tokens.copy")}</button></div>
      ${e.overlap&&a`<p>${s("tokens.previous",{time:y(e.overlap.untilMs)})}</p>`}
      <p class="quiet">${s("tokens.use")} <code>Authorization: Bearer lk_…</code></p>
      <div class="actions"><button class="primary" type="submit">${s("tokens.done")}</button></div>
    </form>
  </${k}>`}const ie=e=>e.rollouts.filter(n=>n.namespace!==void 0);function I({user:e}){if(!e?.rollouts?.length)return null;const n=e.rollouts.map(({namespace:t,number:o})=>t===void 0?s("users.rollouts.hidden"):`${t} #${o}`);return a`<p>${s("users.rollouts",{names:n.join(", ")})}</p>
    ${ie(e).length>0&&a`<label><input name="abortRollouts" type="checkbox" /> ${s("users.rollouts.abort")}</label>`}`}async function L(e,n){if(!e.elements.abortRollouts?.checked)return;const t=await Promise.allSettled(ie(n).map(({namespace:o,number:l})=>je(o,l,"abort",{})));for(const o of t)if(o.status==="rejected")throw o.reason}const xs=15,Rs=e=>`${D("access","audit")}?who=${encodeURIComponent(e)}`;function Ts({roles:e}){O();const{answer:n,error:t,refresh:o}=R(Fe,xs),[l,r]=g(null),$=()=>r(null),m=()=>{$(),o()},i=async d=>{await Ve(l?.user.name,ce(d.target)),await L(d.target,l?.user),h(s("users.removed",{name:l?.user.name}))},b=d=>d.disabled?a`<span class="badge warn">${s("users.disabled")}</span>`:s(d.hasPassword?"users.active":"users.nopassword"),f=d=>({key:d.name,cells:[d.name,Q(d.roles),a`${b(d)}${d.samePerson.length>0&&a`<div class="quiet">${s("users.same",{names:d.samePerson.join(", ")})}</div>`}`,a`<div class="row-actions"><a href=${Rs(d.name)} aria-label=${s("users.did.of",{name:d.name})}>${s("users.did")}</a>
      <${w} name="edit" of=${d.name} onClick=${()=>r({kind:"edit",user:d})} />
      <${w} name="signout" of=${d.name} onClick=${()=>r({kind:"signout",user:d})} />
      <${w} name="remove" of=${d.name} danger onClick=${()=>r({kind:"remove",user:d})} /></div>`]});return a`
    <div class="heading"><h2>${s("access.users")}</h2>
      <button type="button" id="new-user" onClick=${()=>r({kind:"edit"})}>${s("users.new")}</button></div>
    <${H} answer=${n} error=${t} refresh=${o} />
    ${n&&a`<${q} title=${s("access.users")} columns=${["user","roles","state",""]} rows=${n.users.map(f)} />`}
    ${l?.kind==="edit"&&a`<${qs} user=${l.user} names=${(n?.users??[]).map(d=>d.name)} roles=${e}
      onClose=${$} onDone=${m} />`}
    ${l?.kind==="signout"&&a`<${Ds} user=${l.user} all=${n?.users??[]} onClose=${$} onDone=${m} />`}
    ${l?.kind==="remove"&&a`<${S} title=${s("users.remove",{name:l.user.name})} danger
      text=${s("users.remove.text")} go=${s("access.remove")} act=${i} onClose=${m}><${re} tokens=${l.user.tokens} /><${I} user=${l.user} /></${S}>`}`}const re=({tokens:e})=>e.length>0&&a`<p>${s("users.tokens",{names:e.map(n=>n.name).join(", ")})}</p>
  ${["revoke","keep"].map(n=>a`<label><input name="tokens" type="radio" value=${n} required /> ${s(`users.tokens.${n}`)}</label>`)}`,ce=e=>e.elements.tokens&&e.elements.tokens.value==="revoke";function Ds({user:e,all:n,onClose:t,onDone:o}){const l=n.filter(i=>[e.name,...e.samePerson].includes(i.name)).flatMap(i=>i.tokens),{submit:r,busy:$,error:m}=C(async i=>{const{disable:b}=i.target.elements,{users:f}=await _e(e.name,{withTokens:ce(i.target),disable:b.checked});await L(i.target,e),h(s("users.signedout",{names:f.map(d=>d.name).join(", ")}))},o);return a`<${k} small title=${s("users.signout",{name:[e.name,...e.samePerson].join(", ")})} onClose=${t}>
    <form onSubmit=${r}>
      <p>${s("users.signout.text")}</p>
      <label><input name="disable" type="checkbox" /> ${s("users.signout.disable")}</label>
      <${re} tokens=${l} />
      <${I} user=${e} />
      ${m&&a`<div class="banner bad" role="alert">${m.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${t}>${s("cancel")}</button>
        <button class="danger" type="submit" disabled=${$}>${s("access.signout")}</button>
      </div>
    </form>
  </${k}>`}const Os=({user:e,names:n})=>a`<label class="field"><span>${s("users.sameas")}</span>
  <select name="same">
    <option value="" selected=${!e.samePersonAs}>${s("users.sameas.found")}</option>
    <option value=${e.name} selected=${e.samePersonAs===e.name}>${s("users.sameas.nobody")}</option>
    ${n.filter(t=>t!==e.name).map(t=>a`<option value=${t} selected=${e.samePersonAs===t}>${t}</option>`)}
  </select></label>`;function qs({user:e,names:n,roles:t,onClose:o,onDone:l}){const[r,$]=g(!e),m=O(),{submit:i,busy:b,error:f}=C(async d=>{const v=d.target,c=e?.name??v.elements.user.value.trim();if(!e&&n.includes(c))throw new Error(s("users.taken",{name:c}));await Ie(c,{roles:Z(v),disabled:v.elements.disabled?.checked??!1,version:e?.version??0,...e?{samePersonAs:v.elements.same.value||null}:{},...r?{password:Le(v)}:{}}),await L(v,e),h(s("users.kept",{name:c}))},l);return a`<${k} small title=${e?.name??s("users.new")} onClose=${o}>
    <form onSubmit=${i}>
      ${!e&&a`<label class="field"><span>${s("signin.name")}</span>
        <input name="user" required maxlength="100" autocomplete="off" autocapitalize="none" spellcheck=${!1} /></label>`}
      <${Y} all=${t} given=${e?.roles} namespaces=${m??[]} />
      ${e&&a`
        <${Os} user=${e} names=${n} />
        <label><input name="disabled" type="checkbox" defaultChecked=${e.disabled} /> ${s("users.disable")}</label>
        <${I} user=${e} />
        <label><input name="fresh" type="checkbox" checked=${r} onChange=${d=>$(d.target.checked)} />
          ${" "}${s("users.fresh")}</label>`}
      ${r&&a`<${Be} />`}
      ${f&&a`<div class="banner bad" role="alert">${f.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${o}>${s("cancel")}</button>
        <button class="primary" type="submit" disabled=${b}>${s("access.save")}</button>
      </div>
    </form>
  </${k}>`}const $e=["users","roles","tokens","why","audit"],Ps=30;function Es({shown:e}){return a`<nav class="row tabs" aria-label=${s("access.parts")}>${$e.map(n=>a`
    <a href=${D("access",n)} aria-current=${n===e?"page":void 0}>${s(`access.${n}`)}</a>`)}</nav>`}function Ms(){const{answer:e,error:n,refresh:t}=R(Ge,Ps);if(!e)return a`<${W} title=${s("nav.access")} error=${n} />`;const o=$e.find($=>$===x.value.rest[0])??"users",l=He(e.roles),r=Ke(e.roles);return a`<div class="page">
    <h1>${s("nav.access")}</h1>
    <${Es} shown=${o} />
    ${r.length>0&&a`<div class="banner warn" id="client-port" role="status">${s("port.open",{rules:r.join(", ")})}</div>`}
    <section class="panel part">
      ${o==="users"&&a`<${Ts} roles=${l} />`}
      ${o==="roles"&&a`<${us} roles=${e.roles} onChanged=${t} />`}
      ${o==="tokens"&&a`<${oe} roles=${l} />`}
      ${o==="why"&&a`<${$s} />`}
      ${o==="audit"&&a`<${rs} />`}
    </section>
  </div>`}function As(){const e=G("administer","server");return J.value?.signInRequired?e.allowed?a`<${Ms} />`:e.because?a`<div class="page"><h1>${s("nav.access")}</h1>
    <section class="panel part"><${oe} roles=${J.value.roles} /></section></div>`:a`<${W} title=${s("nav.access")} />`:a`<div class="page"><h1>${s("nav.access")}</h1><${ze} /></div>`}export{As as AccessPage};

import{html as t,useState as h,useEffect as $e}from"../vendor/ui.js";import{u as ue,f as pe,K as b,t as a,S as me,a as m,e as S,i as fe,r as he,b as ge,c as k,d as ve,g as be,h as A,I as y,l as g,N as E,G as ke,m as ye,j as we,p as Se,k as Ee,C as Oe,s as Ne,n as j,o as Ce,q as D,v as Ie,w as O,x as P,U as Re,y as V,z as H,A as _,B as qe,D as N,E as Le,F as Me,H as Te,J as B,L as w,M as xe,O as U,P as W,Q as Ae,R as C,T as je,V as De,W as Z,X as F,Y as Pe,Z as Ve,_ as G,$ as He,a0 as _e,a1 as Be,a2 as Ue}from"./app.js";const z=3,J=80,I=new Map;function R(e){const s=S(e);return s.length>J?`${s.slice(0,J)}…`:s}async function We({namespace:e,number:s}){if(await fe(e))return null;const{changes:n}=await he(e,s),r=o=>o.value===null||ge(o)?o:{kept:!1};return n.map(({key:o,kind:c,before:i,after:l})=>({key:o,kind:c,before:r(i),after:r(l)}))}function K(e){const s=`${e.namespace} ${e.number} ${e.timeMs}`,n=I.get(s)??We(e);return I.set(s,n),n.catch(()=>I.delete(s)),n}const q=e=>e.changed>z?a("timeline.keys",{n:m(e.changed),key:R(e.keys[0])}):e.keys.map(R).join(", ");function Ze({event:e,address:s,early:n}){const[r,o]=ue(e.changed<=z?()=>(n?Promise.resolve():pe).then(()=>K(e)):null);return t`<span ref=${r}>${o?.map(({key:c,kind:i,before:l,after:$},d)=>t`${d>0&&", "}<a href=${s}><${b} name=${R(c)} /></a> ${i==="DELETE"?a("kind.DELETE"):t`<${me} name=${c} before=${l} after=${$} />`}`)??t`<a href=${s}>${q(e)}</a>`}</span>`}const Fe=3,Ge=30,ze=4,L=500,Je=1e3,Ke={release:"release",gray:"gray",leader:"leader",down:"offline",up:"server",joined:"plus",left:"close",started:"refresh",lock:"locks"};function Qe({event:e,early:s}){const n=`${g("config",e.namespace)}?tab=releases&release=${e.number}`;return t`<${E} ns=${e.namespace} /> <${Ze} event=${e} address=${n} early=${s} /> <span class="quiet">· ${e.author}${e.comment&&` · “${e.comment}”`}</span>`}const Ye=({event:e})=>t`<${E} ns=${e.namespace} /> <a href=${`${g("config",e.namespace)}?tab=releases`}>${q(e)}</a>${" "}
  <${ke} event=${e} /> <span class="quiet">· ${e.author}${e.comment&&` · “${e.comment}”`}</span>`,Xe=({event:e})=>t`${a(e.held===!1?"timeline.dequeued":"timeline.lock",{name:e.name,owner:e.owner||e.session})}
  <span class="quiet"> ${e.author}${e.reason&&` · “${e.reason}”`}</span>`;function es({event:e,early:s}){return e.kind==="release"?t`<${Qe} event=${e} early=${s} />`:e.kind==="gray"?t`<${Ye} event=${e} />`:e.kind==="lock"?t`<${Xe} event=${e} />`:t`<span class=${e.kind==="down"?"bad":""}>${a(`timeline.${e.kind}`,{id:e.server})}</span>
    ${e.kind==="down"&&e.seenBy&&t` <span class="quiet">${a("timeline.seen",{n:e.seenBy.length,ids:e.seenBy.join(", ")})}</span>`}`}function Q({span:e}){const[s,n]=h(Ge),r=e?Je:s,{answer:o,error:c}=k(()=>ve(r),Fe,[r]);if(c&&!o)return t`<p class="quiet">${c.message}</p>`;if(!o)return t`<${be} />`;const i=o.events.filter(u=>!e||u.timeMs>=e.from&&u.timeMs<=e.to).slice(0,L),l=e&&o.events.length===r&&o.events.at(-1).timeMs>e.from,$=!l&&o.events.length<r&&o.serversSinceMs>(e?.from??0),d=i.filter(u=>u.kind==="release").slice(0,ze),p=$&&t`<p class="quiet">${a("timeline.since",{time:A(o.serversSinceMs)})}</p>`;return i.length?t`<ol class="timeline" id="timeline">${i.map(u=>t`<li key=${`${u.timeMs} ${u.kind} ${u.namespace??u.server} ${u.number} ${u.zxid}`}>
      <span class="quiet">${A(u.timeMs)}</span><${y} name=${Ke[u.kind]} /><span><${es} event=${u} early=${d.includes(u)} /></span></li>`)}</ol>
    ${p}
    ${l&&t`<p class="quiet">${a("timeline.far")}</p>`}
    ${!e&&o.events.length===r&&r<L&&t`<p><button type="button" onClick=${()=>n(Math.min(L,r*4))}>${a("timeline.more")}</button></p>`}`:t`<p class="quiet" id="timeline">${a(l?"timeline.far":e?"timeline.nothing":"timeline.none")}</p>${p}`}const ss=10,v=[1,6],as=["commits","sessions","waiting"];function ns({hours:e,span:s,whole:n,end:r,onChoose:o}){const c=(l,$)=>{const d=$&&Ie($,r);d&&o(l==="from"?O(d,s.to):O(s.from,d))},i=l=>t`<input size="5" pattern="([01]?\\d|2[0-3]):[0-5]\\d" name=${l} required aria-label=${a(`span.${l}`)} key=${D(s[l])} defaultValue=${D(s[l])} onChange=${$=>$.target.reportValidity()&&c(l,$.target.value)} />`;return t`<div class="row" id="span" role="group" aria-label=${a("span.title")}>
    ${v.map(l=>t`<button type="button" aria-pressed=${String(n&&l===e)} onClick=${()=>j({hours:l===v.at(-1)?"":l,span:""},!0)}>${a("span.hours",{n:l})}</button>`)}
    ${i("from")}–${i("to")}
    <button type="button" id="whole" disabled=${n} onClick=${()=>o(null)}>${a("span.whole")}</button></div>`}function ts(){const{answer:e,error:s}=k(ye,ss),{query:n}=we.value,r=v.find(d=>d===Number(n.get("hours")))??v[v.length-1],o=Se(n),c=d=>j({span:Ce(d)},!0),i=e?.commits.length??0,l=e?.toMs?e:{toMs:Date.now(),stepMs:0},$=o??Ee(l,i,r);return t`<div class="row"><h2>${a("timeline.title")}</h2><span class="spacer"></span>
      <${ns} hours=${r} span=${$} whole=${!o} end=${l.toMs} onChoose=${c} /></div>
    <div class="columns">
      <section class="panel" aria-label=${a("timeline.title")}><${Q} span=${o} /></section>
      <div class="part">${(e||!s)&&as.map(d=>t`<${Oe} key=${d} title=${a(`figure.${d}`)} times=${Ne(l,i)} values=${e?.[d]??[]}
        span=${$} onSpan=${(p,u)=>c(O(p,u))} onWhole=${()=>c(null)} />`)}</div>
    </div>`}const Y={running:"ok",completed:"ok",scheduled:"",paused:"warn","rolled-back":"bad"},X=e=>e==="all"?a("audience.all"):e==="gate"?a("rollout.gate"):e.endsWith("%")?e:a("rollout.count",{n:m(Number(e))}),ee=({number:e,steps:s})=>a(s?.length?"rollout.name":"rollout.name.scheduled",{n:e}),rs=e=>a(`rollout.duration.${V(e)}`,{n:m(e/Re[V(e)])}),se=e=>e.length?a("rollout.plan.exclude",{names:S(e.join(", "))}):"",os=({steps:e=[],holdMs:s=0,onHarm:n,exclude:r=[],allowUnverified:o,at:c},i=!0)=>[c&&a("rollout.plan.at",{time:P(Date.parse(c))}),i&&e.map(X).join(" → "),e.length>0&&a("rollout.plan.hold",{time:rs(s)}),e.length>0&&a(`rollout.plan.${n}`),se(r),o&&a("rollout.plan.unverified")].filter(Boolean).join(" · "),ae=({state:e,unverified:s})=>s&&Y[e]==="ok"?"warn":Y[e]??"warn",ne=({rollout:e})=>t`<span class="badge ${ae(e)}">${a(`rollout.state.${e.state}`)}${e.unverified&&` · ${a("rollout.unverified")}`}</span>`,is=["required","undecided","unsteady","crashing","still-crashing","unobservable","excused"],te=e=>S(e.map(s=>s.application||"–").join(", ")),ls=({rollout:{coverage:e=[]}})=>is.map(s=>{const n=te(e.filter(r=>r.role===s));return n&&t`<p key=${s} class="quiet" data-role=${s}>${a(`rollout.role.${s}`,{names:n})}</p>`}),re=({event:{cause:e,key:s,instances:n}})=>t`<${b} name=${a(`rollout.cause.${e}`,{key:s??"",names:n.join(", ")})} />`;function oe({draft:{outdated:e,live:s,declined:n,approvedBy:r,approvalsMissing:o,byProgram:c,schedule:i}}){if(i==="missed")return t`<span class="badge wraps bad">${a("drafts.missed")}</span>`;const[l,$]=e?["bad",a("drafts.outdated",{n:s})]:n?["bad",a("drafts.declined",n)]:r?["ok",a("drafts.approved",{by:r})]:["warn",o>0&&a(c?"drafts.waits.program":"drafts.waits",{n:o})];return t`${$&&t`<span class="badge wraps ${l}">${$}</span>`}
    ${i&&t`<span class="badge wraps warn">${a("drafts.unscheduled")}</span>`}`}function cs({rollout:{steps:e,step:s=0,state:n,active:r,reach:o}}){const c=l=>l<s||n==="completed"?"done":l>s?"ahead":r?"current":"stopped",i={done:"applied",current:"right",stopped:"close"};return t`<ol class="steps" aria-label=${a("rollout.steps")}>${e.map((l,$)=>{const d=c($+1);return t`<li key=${$} class=${d} aria-current=${d==="current"?"step":void 0}>${i[d]&&t`<${y} name=${i[d]} />`}${X(l)}${n&&d!=="current"&&t`<span class="unseen">: ${a(`rollout.step.${d}`)}</span>`}
      <span class="reach">${o?.steps.find(p=>p.step===l)?.applications.map(p=>a("rollout.reach",{name:p.application||"–",n:m(p.instances),all:m(p.total)})).join(" · ")}</span></li>`})}</ol>`}const M=e=>t`<span class="mono"><${b} name=${q({changed:e.length,keys:e})} /></span>`;function ds(e){const{outcome:s,at:n,active:r,step:o,steps:c=[]}=e;return e.state==="paused"&&N(e)?a("rollout.event.held"):s?.cause?t`<${re} event=${s} />`:N(e)?n?P(Date.parse(n)):a("rollout.queued"):r&&a("rollout.step",{n:Math.max(1,o),all:c.length})}function $s({kind:e,message:s}){const n=`warning.${e}`;return t`<span><strong>${a(n)===n?a("warning.other"):a(n)}</strong>${" "}
    <span lang="en">${Me(s)}</span></span>`}function us(e){switch(e.kind){case"crash":{const{namespace:s,release:n,keys:r}=e.crash;return{icon:"error",href:`${g("config",s)}?tab=releases&release=${n}`,name:s,details:t`${M(r)}<${Le} crash=${e.crash} />`}}case"rollout":{const{rollout:s}=e;return{icon:N(s)?"wait":"gray",href:g("config",s.namespace),name:`${s.namespace}: ${ee({steps:[],...s})}`,details:t`<${ne} rollout=${s} />${M(s.keys.map(n=>n.key))}
          <span>${ds(s)}</span>`}}case"rejected":{const{namespace:s,key:n,instances:r}=e.rejected;return{icon:"refused",href:`${g("config",s,n)}?tab=delivery`,name:`${s}/${n}`,details:t`<span>${a("home.rejected",{n:m(r)})}</span>`}}case"review":{const{namespace:s,author:n,drafts:r,comment:o}=e.review;return{icon:"review",href:`${g("config",s)}?tab=drafts`,name:a("home.review",{ns:s,author:n,n:r}),details:t`<${oe} draft=${e.review} />${o&&t`<span>“${o}”</span>`}`}}case"gray":{const{namespace:s,number:n,keys:r,timeMs:o}=e.gray;return{icon:"gray",href:g("config",s),name:`${s}: ${a("gray.name",{n})}`,details:t`${M(r)}<${qe} ms=${o} />`}}case"members":{const{word:s,values:n}=e.verdict;return{details:a(s==="down"?"home.down":`health.${s}`,n)}}case"deadlocks":{const{word:s,values:n}=e.verdict,r=a(s==="deadlocks"?"home.deadlocks":"home.possibleDeadlocks",n);return{details:t`<span>${r} <a href=${g("locks")}>${a("home.see")}</a></span>`}}case"warning":return{details:$s(e.warning)};case"unknown":return{details:e.error?a("rollout.outdated",{reason:e.error.message}):a("pending.unknown")}}}function ps(e){const{icon:s="warning",href:n,name:r,details:o}=us(e);return t`<li class=${e.tone}><${y} name=${s} />
    <div>${n&&t`<a href=${n}><${b} name=${r} /></a>`}${o}</div></li>`}const ie=(e,s,n)=>n.length>0&&t`<section class="panel" id=${e} aria-label=${s}>
    <h2>${s}</h2><ul class="attention">${n.map(ps)}</ul></section>`;function le(){const e=H.value??[],s=e.filter(n=>!_(n));return[ie("attention",a("home.attention"),e.filter(_)),ie("in-progress",a("home.progress"),s)]}function ms(e,{host:s,port:n=0}){const r=n>0?[`${s}:${n}`]:[];return(e?.servers.filter(o=>o.kind!=="NONE").flatMap(({serverId:o,address:c="",clients:i})=>i&&!/^\d+$/.test(i)?[i]:o===e.serverId?r:i?[c.replace(/\d+$/,i)]:[])??r).join(",")}const T=e=>/^[\w./:,@-]+$/.test(e)?e:`'${e.replaceAll("'","'\\''")}'`;function fs({servers:e,url:s,ns:n,key:r}){const[o,c,i,l]=[e,s,n,r].map(d=>JSON.stringify(d)),$=[n,"keys",...r.split("/")].map(encodeURIComponent).join("/");return{Java:`try (var client = ConfigClient.connect(${o});
     var view = client.view(${i}).ready(Duration.ofSeconds(30))) {
    System.out.println(view.getString(${l}, "default"));
}`,"Spring Boot":`latchkey:
  servers: ${o}
spring:
  config:
    import: ${JSON.stringify(`optional:latchkey:${n}`)}`,Python:`import latchkey

view = latchkey.Client(${c}).view(${i}).ready()
print(view.get(${l}, "default"))`,"Node.js":`import { Client } from "latchkey";

const view = await new Client(${c}).view(${i}).ready();
console.log(view.get(${l}, "default"));`,CLI:`LATCHKEY_API=${T(s)} latchkey get ${T(`${n}/${r}`)}`,curl:`curl ${T(`${s}/api/v1/namespaces/${$}?raw`)}`}}const hs=60;function ce({ns:e,name:s}){const[n,r]=h("Java"),{answer:o}=k(Te,hs),c={host:location.hostname,port:o?.client>0?o.client:o?.clientTls},i=ms(B.value,c)||"…",l=new URL(".",location.href).href.replace(/\/$/,""),$=fs({servers:i,url:l,ns:e,key:s});return t`<div class="part" id="snippets">
    <dl class="facts"><div><dt>${a("start.servers")}</dt><dd class="mono">${i}</dd></div><div><dt>${a("start.url")}</dt><dd class="mono">${l}</dd></div></dl>
    <div class="row" role="group" aria-label=${a("start.language")}>${Object.keys($).map(d=>t`
      <button type="button" aria-pressed=${String(d===n)} onClick=${()=>r(d)}>${d}</button>`)}</div>
    <pre class="value mono" tabindex="0">${$[n]}</pre></div>`}function gs(){const[e,s]=h("demo"),[n,r]=h("greeting"),o=c=>{c.preventDefault(),location.hash=`${g("config",e.trim(),n.trim())}?edit=1`};return t`<section class="columns" id="quick-start" aria-label=${a("start.title")}>
    <form class="part" onSubmit=${o}><h2>${a("start.title")}</h2><p>${a("start.key")}</p>
      <div class="question">
        <label class="field"><span>${a("config.namespace")}</span><input name="namespace" required pattern="[^\\/]*[^\\/\\s][^\\/]*" title=${a("namespace.hint")} value=${e} onInput=${c=>s(c.target.value)} /></label>
        <label class="field"><span>${a("keys.key")}</span><input name="key" required pattern=".*\\S.*" value=${n} onInput=${c=>r(c.target.value)} /></label>
        <button class="primary" type="submit">${a("start.go")}</button></div></form>
    <div class="part"><h2>${a("start.connect")}</h2><${ce} ns=${e.trim()} name=${n.trim()} /></div>
  </section>`}function vs({status:e}){const s=[["fact.server",e.serverId],["fact.role",a(`role.${e.role}`)],["fact.epoch",e.epoch],["fact.committed",w(e.committedZxid)],["fact.last",w(e.lastZxid)],["fact.sessions",m(e.sessions)],["fact.nodes",m(e.nodes)],["fact.pending",m(e.pending)],["fact.snapshot",w(e.lastSnapshotZxid)],["fact.disk",a("home.gb",{n:m(Math.round(e.diskFreeBytes/1e8)/10)})]];return t`<dl class="facts">${s.map(([n,r])=>t`<div><dt>${a(n)}</dt><dd>${r}</dd></div>`)}</dl>`}const bs=["server","role","state","acked","weight","address"],ks="localhost:1",ys=e=>({up:"ok",synchronizing:"warn",leaderless:"warn",down:"bad"})[e]??"flat",ws=e=>a(`role.${e.kind==="OBSERVER"&&e.role==="FOLLOWING"?"OBSERVING":e.role}`),de=(e,{serverId:s})=>({title:a(`servers.${e}.title`,{id:s}),text:a(`servers.${e}.text`),go:a(`servers.${e}`)});function Ss({status:e}){const[s,n]=h(null),r=()=>n(null),o=(i,l)=>n({kind:i,server:l,version:e.membersVersion}),c=xe("administer","server").allowed;return t`
    <div class="heading"><h2>${a("servers.title")}</h2>
      ${c&&t`<button type="button" onClick=${()=>o("add")}>${a("servers.add")}</button>`}</div>
    <div class="scroll" tabindex="0" role="group" aria-label=${a("servers.title")}><table>
      <thead><tr>${bs.map(i=>t`<th scope="col" title=${i==="acked"?a("servers.acked.long"):void 0}>${a(`servers.${i}`)}</th>`)}
        <th scope="col"><span class="unseen">${a("servers.actions")}</span></th></tr></thead>
      <tbody>${e.servers.map(i=>t`<tr key=${i.serverId}>
        <th scope="row">${i.serverId}${i.serverId===e.serverId?` (${a("servers.this")})`:""}</th>
        <td>${ws(i)}${i.kind==="NONE"?t` <span class="quiet">${a("servers.nomember")}</span>`:""}</td>
        <td><span class="badge ${ys(U(i))}">${a(`server.${U(i)}`)}</span></td>
        <td class="mono">${i.ackedZxid?w(i.ackedZxid):"–"}</td>
        <td>${i.kind==="VOTER"?i.weight:"–"}</td>
        <td>${i.address===ks?t`<span class="quiet">${a("servers.standalone")}</span>`:t`<span class="mono">${i.address??"–"}</span>`}</td>
        <td class="row-actions">${c&&t`<${Os} s=${i} leader=${e.leader} voters=${e.servers.filter(l=>l.kind==="VOTER").length} open=${o} />`}</td>
      </tr>`)}</tbody>
    </table></div>
    ${s?.kind==="add"&&t`<${Ns} server=${s.server} version=${s.version} members=${e.servers.filter(i=>i.kind!=="NONE")}
      onClose=${r} />`}
    ${s?.kind==="remove"&&t`<${W} ...${de("remove",s.server)} danger onClose=${r}
      act=${()=>Es(s.server.serverId,s.version)} />`}
    ${s?.kind==="lead"&&t`<${W} ...${de("lead",s.server)} onClose=${r}
      act=${()=>Ae(s.server.serverId).then(C)} />`}`}async function Es(e,s){await Pe(e,s),C(),Z(a("servers.remove.done",{id:e}))}function Os({s:e,leader:s,voters:n,open:r}){const o=e.kind==="VOTER"&&e.weight>0&&e.state==="up"&&e.serverId!==s,c=(i,l,$)=>t`<button type="button" class=${$?"plain danger":"plain"}
    aria-label=${a(`${i}.of`,{id:e.serverId})} onClick=${()=>r(l,e)}>${a(i)}</button>`;return t`
    ${o&&c("servers.lead","lead")}
    ${e.kind==="NONE"?c("servers.admit","add"):(e.kind!=="VOTER"||n>1)&&c("servers.remove","remove",!0)}`}function Ns({server:e,version:s,members:n,onClose:r}){const[o,c]=h(e?.serverId??""),[i,l]=h(""),[$,d]=h("VOTER"),{submit:p,busy:u,error:x}=je(async()=>{if(n.some(f=>f.serverId===Number(o)))throw new Error(a("servers.add.taken",{id:o}));await De(o,s,{address:i.trim(),kind:$}),Z(a("servers.add.done",{id:o})),C()},r);return t`<${F} small title=${a("servers.add")} onClose=${r}>
    <form onSubmit=${p}>
      <p class="quiet">${a("servers.add.text")}</p>
      <label class="field"><span>${a("servers.add.id")}</span>
        <input name="serverId" type="number" min="1" max="254" required value=${o} onInput=${f=>c(f.target.value)} /></label>
      <label class="field"><span>${a("servers.add.address")}</span>
        <input name="address" required autocomplete="off" placeholder="d.example:2888" value=${i}
          onInput=${f=>l(f.target.value)} /></label>
      <label class="field"><span>${a("servers.add.kind")}</span>
        <select name="kind" value=${$} onChange=${f=>d(f.target.value)}>
          ${["VOTER","OBSERVER"].map(f=>t`<option value=${f}>${a(`kind.${f}`)}</option>`)}
        </select></label>
      ${x&&t`<div class="banner bad" role="alert">${x.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${r}>${a("cancel")}</button>
        <button class="primary" type="submit" disabled=${u}>${a("servers.add")}</button>
      </div>
    </form>
  </${F}>`}const Cs={ok:"applied",warn:"warning",bad:"error",flat:"server"},Is=5;function Rs({status:e}){const{level:s,word:n,values:r}=G.value,o=e.servers.filter(l=>l.kind!=="NONE"),c=o.filter(l=>l.state==="up").length,i=s==="bad"?a(`health.${n}`,r):a("home.servers",{up:m(c),all:m(o.length)});return t`<h1 class="verdict ${s}"><${y} name=${Cs[s]} /><span>${i}${s!=="bad"&&e.leader>0&&a("home.leads",{id:e.leader})}</span></h1>`}function qs(){const[e,s]=h(!1),{answer:n,error:r}=k(e?null:Be,Is,[e]);return $e(()=>{n?.namespaces.length&&s(!0)},[n]),n?n.namespaces.length===0:e||r?!1:null}function Ls(){const e=Ue();return t`<div class="page"><h1>${a("home.own")}</h1>
    <${le} />
    ${e&&!e.length&&t`<p class="empty">${a("config.nothing")}</p>`}
    <ul class="own-names">${e?.map(({name:s,description:n})=>t`<li key=${s}><${E} ns=${s} /> <span class="quiet">${n}</span></li>`)}</ul>
    <h2>${a("timeline.title")}</h2><section class="panel" aria-label=${a("timeline.title")}><${Q} span=${null} /></section></div>`}function Ms(){Ve(a("nav.home"));const e=B.value,s=qs();return G.value.word==="hidden"?t`<${Ls} />`:!e||e.serving&&(s===null||!H.value)?t`<${He} title=${a("nav.home")} />`:t`<div class="page">
    <${Rs} status=${e} />
    <${le} />
    ${s&&t`<${gs} />`}
    <${_e} />
    <section class="panel" aria-label=${a("servers.title")}><${Ss} status=${e} /></section>
    <${ts} />
    <details><summary>${a("home.details")}</summary><${vs} status=${e} /></details>
  </div>`}var Ts=Object.freeze({__proto__:null,HomePage:Ms});export{ce as C,oe as D,ne as R,cs as S,ls as a,re as b,K as c,os as d,te as e,se as f,Ts as h,ee as r,ae as t};

import{useState as u,useEffect as d,html as r}from"../vendor/ui.js";import{C as p,t as a,L as y,r as v,D as b}from"./app.js";import{u as f,D as m,I as g,C as D,h as x,a as C}from"./config-olhw2drw.js";function k({ns:i,name:n,newest:t}){const{answer:e,error:$}=f(i,t.zxid,n),[h,o]=u([]);if(d(()=>{p(i,n).then(s=>o(s.revisions),()=>o([]))},[t.version]),!t.version)return r`<p class="empty">${a("key.absent")}</p>`;if(!e)return r`<${y} error=${$} />`;const l=v.value.query.get("behind")==="1",c=e.clients.filter(s=>!l||s.state!=="applied");return r`<${m} ns=${i} name=${n} value=${t} counts=${e} latency=${e.latencyMicros} />
    ${e.clients.length>0&&r`<label class="choice"><input type="checkbox" id="behind" checked=${l}
      onChange=${()=>b({behind:l?"":"1"},!0)} />${a("delivery.behind")}</label>`}
    <${g} clients=${c} held=${s=>x(s)?t.version:C(h,s.zxid)} />
    ${l&&!c.length&&r`<p class="quiet">${a("delivery.all")}</p>`}
    <${D} ns=${i} name=${n} empty=${!e.clients.length} />`}export{k as KeyDelivery};

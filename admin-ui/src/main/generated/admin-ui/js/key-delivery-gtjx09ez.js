import{useState as u,useEffect as p,html as r}from"../vendor/ui.js";import{D as d,t as o,E as y,r as v,F as b}from"./app.js";import"../vendor/diff.js";import{u as f,D as m,I as g,C as D,h as x,a as k}from"./config-ihypgkso.js";function C({ns:i,name:n,newest:t}){const{answer:e,error:$}=f(i,t.zxid,n),[h,a]=u([]);if(p(()=>{d(i,n).then(s=>a(s.revisions),()=>a([]))},[t.version]),!t.version)return r`<p class="empty">${o("key.absent")}</p>`;if(!e)return r`<${y} error=${$} />`;const l=v.value.query.get("behind")==="1",c=e.clients.filter(s=>!l||s.state!=="applied");return r`<${m} ns=${i} name=${n} value=${t} counts=${e} latency=${e.latencyMicros} />
    ${e.clients.length>0&&r`<label class="choice"><input type="checkbox" id="behind" checked=${l}
      onChange=${()=>b({behind:l?"":"1"},!0)} />${o("delivery.behind")}</label>`}
    <${g} clients=${c} held=${s=>x(s)?t.version:k(h,s.zxid)} />
    ${l&&!c.length&&r`<p class="quiet">${o("delivery.all")}</p>`}
    <${D} ns=${i} name=${n} empty=${!e.clients.length} />`}export{C as KeyDelivery};

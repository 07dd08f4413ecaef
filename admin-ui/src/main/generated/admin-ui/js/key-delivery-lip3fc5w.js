import{useState as h,useEffect as u,html as i}from"../vendor/ui.js";import{ax as p,t as a,g as y,j as d,n as v}from"./app.js";import{r as b,u as f,D as m,I as g,C as x,h as k,a as D}from"./config-ls1fndgp.js";function C({ns:n,name:r,newest:t}){const e=b(f(n,t.zxid),r),[$,o]=h([]);if(u(()=>{p(n,r).then(s=>o(s.revisions),()=>o([]))},[t.version]),!t.version)return i`<p class="empty">${a("key.absent")}</p>`;if(!e)return i`<${y} />`;const l=d.value.query.get("behind")==="1",c=e.clients.filter(s=>!l||s.state!=="applied");return i`<${m} ns=${n} name=${r} value=${t} counts=${e} latency=${e.latencyMicros} />
    ${e.clients.length>0&&i`<label class="choice"><input type="checkbox" id="behind" checked=${l}
      onChange=${()=>v({behind:l?"":"1"},!0)} />${a("delivery.behind")}</label>`}
    <${g} clients=${c} held=${s=>k(s)?t.version:D($,s.zxid)} />
    ${l&&!c.length&&i`<p class="quiet">${a("delivery.all")}</p>`}
    <${x} ns=${n} name=${r} empty=${!e.clients.length} />`}export{C as KeyDelivery};

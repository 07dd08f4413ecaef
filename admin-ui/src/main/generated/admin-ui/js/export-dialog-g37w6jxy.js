import{useState as m,html as l}from"../vendor/ui.js";import{ao as v,t as r,G as p,aI as f,ae as $,aJ as g,aF as w,aK as h,aL as k}from"./app.js";import"../vendor/diff.js";import{P as x}from"./config-iiyoid42.js";const z=["zip","properties","yaml","json","env"];async function F(e){const[o,{ArchiveError:a,zipKeys:n}]=await Promise.all([$(e),import("./archive-giywdmcn.js")]);try{return{content:n(o),warnings:[]}}catch(s){throw s instanceof a?new Error(r(s.message,s.details)):s}}async function B(e,o){const[a,n]=await Promise.all([$(e),g(e)]),s=a.map(i=>({key:i.key,valueBase64:w(h(i)),description:n.get(i.key)}));return k(e,{format:o,keys:s})}function P({ns:e,onClose:o}){const[a,n]=m("zip"),[s,i]=m([]),u=async()=>{i([]);const t=await(a==="zip"?F(e):B(e,a));return f(`${e}.${a}`,new Blob([t.content])),t.warnings},{submit:d,busy:b,error:c}=v(u,t=>t.length?i(t):o()),y=z.map(t=>l`<label class="choice">
      <input type="radio" name="format" value=${t} checked=${t===a} onChange=${()=>n(t)} />
      ${t==="zip"?r("export.zip"):r("export.file",{name:`${e}.${t}`})}</label>`);return l`<${p} small title=${r("export.title",{ns:e})} onClose=${o}><form onSubmit=${d}>
    ${y}
    <${x} ns=${e} />
    ${s.map(t=>l`<div class="banner warn" role="alert">${t}</div>`)}
    ${c&&l`<div class="banner bad" role="alert">${c.message}</div>`}
    <div class="actions">
      <button type="submit" id="export-now" class="primary" disabled=${b}>${r("file.save")}</button>
      <button type="button" onClick=${o}>${r("close")}</button></div>
  </form></${p}>`}export{P as ExportDialog};

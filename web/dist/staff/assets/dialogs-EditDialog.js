import{En as e,Tt as t,cn as n,ft as r,qr as i,ri as a,yt as o,zt as s}from"./shared.js";import{i as c,r as l}from"./labels.js";import{c as u,o as d}from"./contacts.js";var f=[`email`,`phone`,`customer`]
,p=({key:e,value:t})=>({kind:e,value:t.trim()})
,m=(e,t)=>e.filter(e=>e.value.trim()&&!t.some(({key:t,value:n})=>t===e.key&&n===e.value)).map(p)
;function h({attributes:e,conversation_attributes:t,identifiers:n}){let r=new Map(Object.entries(t).filter(([e,t])=>!u(e,t,n)))
,i=new Map(Object.entries(e))
;return[...new Set([`name`,...i.keys(),...r.keys()])].map(e=>({key:e,value:i.get(e)??``,isStored:!0,inherited:r.get(e)}))}
function g({contact:t,profile:n,onClose:s}){let{current:l}=a(n)
,u=l.identifiers.filter(({kind:e})=>f.some(t=>t===e)).map(({kind:e,value:t})=>({key:e,value:t,isStored:!0}))
,p=i(u)
,g=i(h(l))
,{busy:v,error:y,run:b}=r()
,x=async()=>{let e={...d(l.attributes,g.value),add_identifiers:m(p.value,u),remove_identifiers:m(u,p.value)}
;(Object.values(e).every(e=>Object.keys(e).length===0)||await b(()=>t.edit(e)))&&s()
}
;return e(o,{title:c(`edit.title`),action:c(`save`),disabled:v.value,error:y.value,onSubmit:()=>void x(),onClose:s,children:[e(_,{kind:`attribute`,rows:g.value,onChange:e=>g.value=e}),e(_,{kind:`identifier`,rows:p.value,onChange:e=>p.value=e})]})}
function _({kind:r,rows:i,onChange:o}){let u=a(null)
,d=(e,t)=>o(i.map((n,r)=>r===e?{...n,...t}:n))
;return e(`fieldset`,{ref:u,class:`options`,children:[e(`legend`,{children:c(`edit.${r}s`)}),i.map((n,a)=>e(`div`,{class:`contact-row`,children:[e(v,{kind:r,row:n,onChange:e=>d(a,{key:e})}),e(`input`,{class:`field`,dir:`auto`,"aria-label":n.isStored?l(n.key):c(`edit.${r}Value`),value:n.value,placeholder:n.inherited,onInput:({currentTarget:e})=>d(a,{value:e.value})}),e(t,{bare:!0,small:!0,icon:s,iconLabel:c(`edit.remove`,{name:n.value||l(n.key)}),onClick:()=>o(i.filter(e=>e!==n))})]},a)),e(t,{bare:!0,small:!0,icon:n,onClick:()=>{o([...i,{key:r===`identifier`?f[0]:``,value:``}]),setTimeout(()=>u.current?.querySelector(`.contact-row:last-of-type .field`)?.focus())
},children:c(`edit.${r}Add`)})]})}
function v({kind:t,row:n,onChange:r}){if(n.isStored)return e(`span`,{class:`cut soft`,children:l(n.key)});let i={class:`field`,"aria-label":c(`edit.${t}Key`),value:n.key}
;return t===`attribute`?e(`input`,{...i,required:n.value!==``,onInput:({currentTarget:e})=>r(e.value)}):e(`select`,{...i,onChange:({currentTarget:e})=>r(e.value),children:f.map(t=>e(`option`,{value:t,children:l(t)},t))})}
export{g as EditDialog};
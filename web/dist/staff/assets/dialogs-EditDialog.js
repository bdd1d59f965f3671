import{En as e,Tt as t,cn as n,ft as l,qr as u,ri as a,yt as d,zt as s}from"./shared.js";import{i,r}from"./labels.js";import{c,o}from"./contacts.js";var f=[`email`,`phone`,`customer`]
,p=({key:e,value:t})=>({kind:e,value:t.trim()})
,m=(e,t)=>e.filter(e=>e.value.trim()&&!t.some(({key:t,value:n})=>t===e.key&&n===e.value)).map(p)
;function h({attributes:e,conversation_attributes:t,identifiers:n}){let l=new Map(Object.entries(t).filter(([e,t])=>!c(e,t,n)))
,u=new Map(Object.entries(e))
;return[...new Set([`name`,...u.keys(),...l.keys()])].map(e=>({key:e,value:u.get(e)??``,isStored:!0,inherited:l.get(e)}))}
function g({contact:t,profile:n,onClose:s}){let{current:r}=a(n)
,c=r.identifiers.filter(({kind:e})=>f.some(t=>t===e)).map(({kind:e,value:t})=>({key:e,value:t,isStored:!0}))
,p=u(c)
,g=u(h(r))
,{busy:v,error:y,run:b}=l()
,x=async()=>{let e={...o(r.attributes,g.value),add_identifiers:m(p.value,c),remove_identifiers:m(c,p.value)}
;(Object.values(e).every(e=>Object.keys(e).length===0)||await b(()=>t.edit(e)))&&s()
}
;return e(d,{title:i(`edit.title`),action:i(`save`),disabled:v.value,error:y.value,onSubmit:()=>void x(),onClose:s,children:[e(_,{kind:`attribute`,rows:g.value,onChange:e=>g.value=e}),e(_,{kind:`identifier`,rows:p.value,onChange:e=>p.value=e})]})}
function _({kind:l,rows:u,onChange:d}){let c=a(null)
,o=(e,t)=>d(u.map((n,l)=>l===e?{...n,...t}:n))
;return e(`fieldset`,{ref:c,class:`options`,children:[e(`legend`,{children:i(`edit.${l}s`)}),u.map((n,a)=>e(`div`,{class:`contact-row`,children:[e(v,{kind:l,row:n,onChange:e=>o(a,{key:e})}),e(`input`,{class:`field`,dir:`auto`,"aria-label":n.isStored?r(n.key):i(`edit.${l}Value`),value:n.value,placeholder:n.inherited,onInput:({currentTarget:e})=>o(a,{value:e.value})}),e(t,{bare:!0,small:!0,icon:s,iconLabel:i(`edit.remove`,{name:n.value||r(n.key)}),onClick:()=>d(u.filter(e=>e!==n))})]},a)),e(t,{bare:!0,small:!0,icon:n,onClick:()=>{d([...u,{key:l===`identifier`?f[0]:``,value:``}]),setTimeout(()=>c.current?.querySelector(`.contact-row:last-of-type .field`)?.focus())
},children:i(`edit.${l}Add`)})]})}
function v({kind:t,row:n,onChange:l}){if(n.isStored)return e(`span`,{class:`cut soft`,children:r(n.key)});let u={class:`field`,"aria-label":i(`edit.${t}Key`),value:n.key}
;return t===`attribute`?e(`input`,{...u,required:n.value!==``,onInput:({currentTarget:e})=>l(e.value)}):e(`select`,{...u,onChange:({currentTarget:e})=>l(e.value),children:f.map(t=>e(`option`,{value:t,children:r(t)},t))})}
export{g as EditDialog};
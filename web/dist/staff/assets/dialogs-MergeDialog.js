import{En as e,bt as t,ft as n,qr as r,yt as i}from"./shared.js";import{i as a,n as o,r as s,t as c}from"./labels.js";import{s as l}from"./contacts.js";function u({contact:u,profile:d,other:f,onClose:p}){let m=r(!1)
,h=r(new Map)
,{busy:g,error:_,run:v}=n()
,[y,b]=m.value?[f,d]:[d,f]
,x=l(d.attributes,f.attributes??{}).map(({key:e,values:t})=>({key:e,values:t,kept:h.value.get(e)??t[+!!m.value]}))
,S=async()=>{let e=Object.fromEntries(x.map(({key:e,kept:t})=>[e,t]))
;await v(()=>u.merge(y.contact_id,b.contact_id,e))&&p()
}
;return e(i,{title:a(`merge.title`),action:a(`merge.go`),disabled:g.value,error:_.value,onSubmit:()=>void S(),onClose:p,children:[e(`p`,{class:`soft`,children:a(`merge.hint`)}),e(`fieldset`,{class:`options`,children:[e(`legend`,{children:a(`merge.survivor`)}),[d,f].map(n=>e(t,{name:`survivor`,value:n.contact_id,checked:n===y,detail:c(n),status:n===d&&a(`merge.current`),onSelect:()=>m.value=n===f,children:o(n)},n.contact_id))]}),x.map(({key:n,values:r,kept:i})=>e(`fieldset`,{class:`options`,children:[e(`legend`,{children:a(`merge.value`,{name:s(n)})}),r.map(r=>e(t,{name:`value.${n}`,value:r,checked:r===i,onSelect:()=>h.value=new Map(h.value).set(n,r),children:r},r))]},n))]})}
export{u as MergeDialog};
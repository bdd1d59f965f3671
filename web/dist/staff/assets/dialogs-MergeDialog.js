import{Br as e,ft as c,it as o,pt as l,yn as a}from"./shared.js";import{i,n,r,t}from"./labels.js";import{s}from"./contacts.js";function u({contact:u,profile:d,other:f,onClose:p}){let m=e(!1)
,h=e(new Map)
,{busy:g,error:_,run:v}=o()
,[y,b]=m.value?[f,d]:[d,f]
,x=s(d.attributes,f.attributes??{}).map(({key:e,values:c})=>({key:e,values:c,kept:h.value.get(e)??c[+!!m.value]}))
,S=async()=>{let e=Object.fromEntries(x.map(({key:e,kept:c})=>[e,c]))
;await v(()=>u.merge(y.contact_id,b.contact_id,e))&&p()
}
;return a(c,{title:i(`merge.title`),action:i(`merge.go`),disabled:g.value,error:_.value,onSubmit:()=>void S(),onClose:p,children:[a(`p`,{class:`soft`,children:i(`merge.hint`)}),a(`fieldset`,{class:`options`,children:[a(`legend`,{children:i(`merge.survivor`)}),[d,f].map(e=>a(l,{name:`survivor`,value:e.contact_id,checked:e===y,detail:t(e),status:e===d&&i(`merge.current`),onSelect:()=>m.value=e===f,children:n(e)},e.contact_id))]}),x.map(({key:e,values:c,kept:o})=>a(`fieldset`,{class:`options`,children:[a(`legend`,{children:i(`merge.value`,{name:r(e)})}),c.map(c=>a(l,{name:`value.${e}`,value:c,checked:c===o,onSelect:()=>h.value=new Map(h.value).set(e,c),children:c},c))]},e))]})}
export{u as MergeDialog};
import{Br as e,Xn as t,br as n,ft as r,it as i,jn as a,lt as o,ot as s,yn as c,yt as l}from"./shared.js";var u=e=>e.field&&e.detail?o(e.detail):s(e)
;function d({title:o,onCreated:s,onClose:d}){let f=e(``)
,{busy:p,error:m,run:h}=i(u)
,g=async()=>{let{tag:e}=await t(`POST /v1/tags`,{body:{title:o,priority:Number(f.value)}})
;await a(),s(e),d()
}
;return c(r,{title:n(`tags.create`,{tag:o}),action:n(`tags.save`),disabled:p.value,error:m.value,onSubmit:()=>void h(g),onClose:d,children:[c(l,{label:n(`tags.priority`),type:`number`,min:0,max:1e3,placeholder:`0`,value:f.value,onInput:({currentTarget:e})=>f.value=e.value}),c(`p`,{class:`soft`,children:n(`tags.priority.about`)})]})}
export{d as NewTag};
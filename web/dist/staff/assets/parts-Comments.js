import{Br as e,Fn as t,U as n,Vn as r,ei as i,it as u,vt as o,xn as s,yn as c}from"./shared.js";import{D as l,a,b,f}from"./figures.js";function p({selection:p}){let m=e([])
,h=e(``)
,{busy:g,error:_,run:v}=u()
,y=async()=>{let e={...f(p),metric:`mean_score`,comments:!0,cursor:h.value??``}
,t=await r(`GET /v1/statistics/conversations`,{query:e,timeoutMs:6e4})
;m.value=[...m.value,...t.conversations],h.value=t.cursor
}
;i(()=>void v(y),[]);
let d=m.value.length
,x=m.value.filter(({comment:e})=>e)
;return c(a,{title:l(`comments.title`),note:d?l(`comments.read`,{count:d}):``,children:[c(`ul`,{class:`survey-comments`,"aria-busy":g.value,children:x.map(({record:e,comment:r,numerator:i})=>c(`li`,{children:[c(`b`,{children:l(`comments.score`,{score:i})}),c(`p`,{dir:`auto`,children:r}),c(`a`,{href:n({view:`all`,open:e.session}),children:[e.last_agent?s(e.last_agent):t(e.service),` ·`,` `,b(Date.parse(e.ended??e.started),p.zone)]})]},e.session))}),g.value&&c(`p`,{role:`status`,children:l(`comments.loading`)}),h.value!==``&&x.length===0&&c(`p`,{children:l(`comments.none`)}),_.value&&c(`p`,{role:`alert`,children:_.value}),(h.value||_.value)&&c(`p`,{children:c(o,{small:!0,onClick:()=>void v(y),children:l(`comments.more`)})})]})}
export{p as Comments};
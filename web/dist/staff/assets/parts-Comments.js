import{En as e,Hn as t,Jn as n,On as r,Tt as i,Z as u,ft as o,qr as s,si as c}from"./shared.js";import{D as l,a,b,f}from"./figures.js";function p({selection:p}){let m=s([])
,h=s(``)
,{busy:g,error:_,run:v}=o()
,y=async()=>{let e={...f(p),metric:`mean_score`,comments:!0,cursor:h.value??``}
,t=await n(`GET /v1/statistics/conversations`,{query:e,timeoutMs:6e4})
;m.value=[...m.value,...t.conversations],h.value=t.cursor
}
;c(()=>void v(y),[]);
let d=m.value.length
,x=m.value.filter(({comment:e})=>e)
;return e(a,{title:l(`comments.title`),note:d?l(`comments.read`,{count:d}):``,children:[e(`ul`,{class:`survey-comments`,"aria-busy":g.value,children:x.map(({record:n,comment:i,numerator:o})=>e(`li`,{children:[e(`b`,{children:l(`comments.score`,{score:o})}),e(`p`,{dir:`auto`,children:i}),e(`a`,{href:u({view:`all`,open:n.session}),children:[n.last_agent?r(n.last_agent):t(n.service),` ·`,` `,b(Date.parse(n.ended??n.started),p.zone)]})]},n.session))}),g.value&&e(`p`,{role:`status`,children:l(`comments.loading`)}),h.value!==``&&x.length===0&&e(`p`,{children:l(`comments.none`)}),_.value&&e(`p`,{role:`alert`,children:_.value}),(h.value||_.value)&&e(`p`,{children:e(i,{small:!0,onClick:()=>void v(y),children:l(`comments.more`)})})]})}
export{p as Comments};
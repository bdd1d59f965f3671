import{En as e,Gn as t,On as n,Tt as r,Xr as i,Z as a,Zn as o,ft as s,ui as c}from"./shared.js";import{E as l,d as u,i as d,y as f}from"./figures.js";function p({selection:p}){let m=i([])
,h=i(``)
,{busy:g,error:_,run:v}=s()
,y=async()=>{let e={...u(p),metric:`mean_score`,comments:!0,cursor:h.value??``}
,t=await o(`GET /v1/statistics/conversations`,{query:e,timeoutMs:6e4})
;m.value=[...m.value,...t.conversations],h.value=t.cursor
}
;c(()=>void v(y),[]);
let b=m.value.length
,x=m.value.filter(({comment:e})=>e)
;return e(d,{title:l(`comments.title`),note:b?l(`comments.read`,{count:b}):``,children:[e(`ul`,{class:`survey-comments`,"aria-busy":g.value,children:x.map(({record:r,comment:i,numerator:o})=>e(`li`,{children:[e(`b`,{children:l(`comments.score`,{score:o})}),e(`p`,{dir:`auto`,children:i}),e(`a`,{href:a({view:`all`,open:r.session}),children:[r.last_agent?n(r.last_agent):t(r.service),` ·`,` `,f(Date.parse(r.ended??r.started),p.zone)]})]},r.session))}),g.value&&e(`p`,{role:`status`,children:l(`comments.loading`)}),h.value!==``&&x.length===0&&e(`p`,{children:l(`comments.none`)}),_.value&&e(`p`,{role:`alert`,children:_.value}),(h.value||_.value)&&e(`p`,{children:e(r,{small:!0,onClick:()=>void v(y),children:l(`comments.more`)})})]})}
export{p as Comments};
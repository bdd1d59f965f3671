import{Kr as e,Mr as t,Nn as n,U as r,_n as i,gn as a,gt as o,rt as s,zn as c}from"./shared.js";import{D as l,b as u,d,i as f}from"./figures.js";function p({selection:p}){let m=t([])
,h=t(``)
,{busy:g,error:_,run:v}=s()
,y=async()=>{let e={...d(p),metric:`mean_score`,comments:!0,cursor:h.value??``}
,t=await c(`GET /v1/statistics/conversations`,{query:e,timeoutMs:6e4})
;m.value=[...m.value,...t.conversations],h.value=t.cursor
}
;e(()=>void v(y),[]);
let b=m.value.length
,x=m.value.filter(({comment:e})=>e)
;return a(f,{title:l(`comments.title`),note:b?l(`comments.read`,{count:b}):``,children:[a(`ul`,{class:`survey-comments`,"aria-busy":g.value,children:x.map(({record:e,comment:t,numerator:o})=>a(`li`,{children:[a(`b`,{children:l(`comments.score`,{score:o})}),a(`p`,{dir:`auto`,children:t}),a(`a`,{href:r({view:`all`,open:e.session}),children:[e.last_agent?i(e.last_agent):n(e.service),` ·`,` `,u(Date.parse(e.ended??e.started),p.zone)]})]},e.session))}),g.value&&a(`p`,{role:`status`,children:l(`comments.loading`)}),h.value!==``&&x.length===0&&a(`p`,{children:l(`comments.none`)}),_.value&&a(`p`,{role:`alert`,children:_.value}),(h.value||_.value)&&a(`p`,{children:a(o,{small:!0,onClick:()=>void v(y),children:l(`comments.more`)})})]})}
export{p as Comments};
import{Ct as e,Hn as t,Jn as n,Tn as r,Vr as i,X as a,ti as o,ut as s,wn as c}from"./shared.js";import{T as l,i as u,u as d,v as f}from"./figures.js";function p({selection:p}){let m=i([])
,h=i(``)
,{busy:g,error:_,run:v}=s()
,y=async()=>{let e={...d(p),metric:`mean_score`,comments:!0,cursor:h.value??``}
,t=await n(`GET /v1/statistics/conversations`,{query:e,timeoutMs:6e4})
;m.value=[...m.value,...t.conversations],h.value=t.cursor
}
;o(()=>void v(y),[]);
let b=m.value.length
,x=m.value.filter(({comment:e})=>e)
;return c(u,{title:l(`comments.title`),note:b?l(`comments.read`,{count:b}):``,children:[c(`ul`,{class:`survey-comments`,"aria-busy":g.value,children:x.map(({record:e,comment:n,numerator:i})=>c(`li`,{children:[c(`b`,{children:l(`comments.score`,{score:i})}),c(`p`,{dir:`auto`,children:n}),c(`a`,{href:a({view:`all`,open:e.session}),children:[e.last_agent?r(e.last_agent):t(e.service),` ·`,` `,f(Date.parse(e.ended??e.started),p.zone)]})]},e.session))}),g.value&&c(`p`,{role:`status`,children:l(`comments.loading`)}),h.value!==``&&x.length===0&&c(`p`,{children:l(`comments.none`)}),_.value&&c(`p`,{role:`alert`,children:_.value}),(h.value||_.value)&&c(`p`,{children:c(e,{small:!0,onClick:()=>void v(y),children:l(`comments.more`)})})]})}
export{p as Comments};
import{Dn as e,En as t,Tt as n,Wn as r,Xn as i,Yr as a,Z as o,ft as s,li as c}from"./shared.js";import{T as l,i as u,u as d,v as f}from"./figures.js";function p({selection:p}){let m=a([])
,h=a(``)
,{busy:g,error:_,run:v}=s()
,y=async()=>{let e={...d(p),metric:`mean_score`,comments:!0,cursor:h.value??``}
,t=await i(`GET /v1/statistics/conversations`,{query:e,timeoutMs:6e4})
;m.value=[...m.value,...t.conversations],h.value=t.cursor
}
;c(()=>void v(y),[]);
let b=m.value.length
,x=m.value.filter(({comment:e})=>e)
;return t(u,{title:l(`comments.title`),note:b?l(`comments.read`,{count:b}):``,children:[t(`ul`,{class:`survey-comments`,"aria-busy":g.value,children:x.map(({record:n,comment:i,numerator:a})=>t(`li`,{children:[t(`b`,{children:l(`comments.score`,{score:a})}),t(`p`,{dir:`auto`,children:i}),t(`a`,{href:o({view:`all`,open:n.session}),children:[n.last_agent?e(n.last_agent):r(n.service),` ·`,` `,f(Date.parse(n.ended??n.started),p.zone)]})]},n.session))}),g.value&&t(`p`,{role:`status`,children:l(`comments.loading`)}),h.value!==``&&x.length===0&&t(`p`,{children:l(`comments.none`)}),_.value&&t(`p`,{role:`alert`,children:_.value}),(h.value||_.value)&&t(`p`,{children:t(n,{small:!0,onClick:()=>void v(y),children:l(`comments.more`)})})]})}
export{p as Comments};
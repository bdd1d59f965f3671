import{En as e,Hn as t,Jn as n,Q as r,Tn as i,Tt as a,Vr as o,ft as s,ti as c}from"./shared.js";import{D as l,b as u,d,i as f}from"./figures.js";function p({selection:p}){let m=o([])
,h=o(``)
,{busy:g,error:_,run:v}=s()
,y=async()=>{let e={...d(p),metric:`mean_score`,comments:!0,cursor:h.value??``}
,t=await n(`GET /v1/statistics/conversations`,{query:e,timeoutMs:6e4})
;m.value=[...m.value,...t.conversations],h.value=t.cursor
}
;c(()=>void v(y),[]);
let b=m.value.length
,x=m.value.filter(({comment:e})=>e)
;return i(f,{title:l(`comments.title`),note:b?l(`comments.read`,{count:b}):``,children:[i(`ul`,{class:`survey-comments`,"aria-busy":g.value,children:x.map(({record:n,comment:a,numerator:o})=>i(`li`,{children:[i(`b`,{children:l(`comments.score`,{score:o})}),i(`p`,{dir:`auto`,children:a}),i(`a`,{href:r({view:`all`,open:n.session}),children:[n.last_agent?e(n.last_agent):t(n.service),` ·`,` `,u(Date.parse(n.ended??n.started),p.zone)]})]},n.session))}),g.value&&i(`p`,{role:`status`,children:l(`comments.loading`)}),h.value!==``&&x.length===0&&i(`p`,{children:l(`comments.none`)}),_.value&&i(`p`,{role:`alert`,children:_.value}),(h.value||_.value)&&i(`p`,{children:i(a,{small:!0,onClick:()=>void v(y),children:l(`comments.more`)})})]})}
export{p as Comments};
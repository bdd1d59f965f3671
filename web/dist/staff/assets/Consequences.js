import{Dr as e,Tn as t,ni as n}from"./shared.js";import{E as r,I as i,f as a,i as o,lt as s,r as c,u as l,x as u}from"./words.js";import{t as d}from"./Link.js";import{t as f}from"./Notice.js";import{i as p,r as m}from"./Fold.js";var h=20
;function g({outcome:r,entries:i=[]}){let{errors:l,warnings:u,regained_access:d,retention:p}=r
;return t(n,{children:[t(b,{kind:`error`,findings:l,entries:i}),r.removes_own_access&&t(f,{kind:`warning`,children:s(`change.ownAccess`)}),p.map(({kind:n,service:r=``,keep:i,count:o,capped:l,effective_at:u})=>t(f,{kind:`warning`,children:[s(`retention.deletes.${n}`,{service:c({section:`service`,name:r}),keep:a({"x-kind":`duration`},i),time:e(u)}),` `,s(l?`retention.capped`:o>0?`retention.estimate`:`retention.none`,{count:o})]},`${n} ${r}`)),d.length>0&&t(f,{kind:`warning`,children:[s(`change.regained`,{count:d.length}),t(_,{items:d,children:e=>`${o(e)} (${e.roles.join(`, `)})`})]}),t(b,{kind:`warning`,findings:u,entries:i})]})}
function _({items:e,children:n}){return t(`ul`,{class:`admin-findings`,children:[e.slice(0,h).map((e,r)=>t(`li`,{children:n(e)},r)),e.length>h&&t(`li`,{children:s(`words.more`,{count:e.length-h})})]})}
function v({edit:e=-1,key:t,path:n},i){let a=i[e]
;if(a)return{entry:a,path:t?.split(`.`)??[]};let[o=``,...s]=n.replaceAll(`"`,``).split(`.`)
,c=s.findIndex((e,t)=>t>0&&u(o).properties?.[e])
,l=r(o)?0:o===`agent`?c<0?s.length:c:1
;return{entry:{section:o,name:s.slice(0,l).join(`.`)},path:s.slice(l)}}
function y({finding:e,entries:r}){let{entry:a,path:c}=v(e,r)
,{section:u,name:f}=a
,h={section:u,path:u===`flow`?[]:c}
,{line:g,message:_}=e
,y=g&&i.value?s(`change.line`,{line:g}):l(u,h.path)
;return t(n,{children:[u&&t(d,{to:p(h,f),children:[...new Set([o(a),y])].filter(Boolean).join(` · `)}),u&&`: `,t(m,{text:_,name:f,...h})]})}
function b({kind:e,findings:n,entries:r}){return n.length===0?null:t(`div`,{class:`admin-notice ${e}`,children:t(_,{items:n,children:e=>t(y,{finding:e,entries:r})})})}
export{b as n,g as t};
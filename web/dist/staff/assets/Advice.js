import{C as e,En as t,Jr as n,_t as r,gt as i,kr as a,ni as o,ui as s}from"./shared.js";import{ut as c}from"./words.js";import{n as l}from"./Prose.js";import{t as u}from"./Notice.js";import{t as d}from"./Sheet.js";function f(e,r){let i=o(null)
,l=async()=>{let t=await e()
;await n(navigator.languages,a),i.value=t
}
;return function(e){let{value:n}=i
,a=n!==null&&n!==`failed`
;if(s(()=>{a||l().catch(()=>i.value=`failed`)
},[]),a)return t(n.default,{...e});let o=n?t(u,{kind:`error`,children:c(`page.failed`)}):t(`p`,{class:`soft`,children:c(`loading`)})
;return r?t(d,{title:c(r),children:o}):o}}
function p({text:n,section:a=`channel`}){return t(l,{section:a,name:e.value.name,lang:i(n),text:r(n).replace(/(run) `holdfast channel try NAME --register`/gi,(e,t)=>`${t===`Run`?`Choose`:`choose`} “Register at the provider” under Connect`)})}
export{f as n,p as t};
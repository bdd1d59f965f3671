import{Kr as e,Rr as u,ct as l,ei as r,lt as i,x as a,yn as o,yr as s}from"./shared.js";import{ut as c}from"./words.js";import{n}from"./Prose.js";import{t}from"./Notice.js";import{t as d}from"./PagePane.js";function f(l,i){let a=e(null)
,n=async()=>{let e=await l()
;await u(navigator.languages,s),a.value=e
}
;return function(e){let{value:u}=a
,l=u!==null&&u!==`failed`
;if(r(()=>{l||n().catch(()=>a.value=`failed`)
},[]),l)return o(u.default,{...e});let s=u?o(t,{kind:`error`,children:c(`page.failed`)}):o(`p`,{class:`soft`,children:c(`loading`)})
;return i?o(d,{title:c(i),children:s}):s}}
function p({text:e,section:u=`channel`}){return o(n,{section:u,name:a.value.name,lang:l(e),text:i(e).replace(/(run) `holdfast channel try NAME --register`/gi,(e,u)=>`${u===`Run`?`Choose`:`choose`} “Register at the provider” under Connect`)})}
export{f as n,p as t};
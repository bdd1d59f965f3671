import{Kr as e,Rr as u,b as l,ct as r,ei as i,lt as a,yn as o,yr as s}from"./shared.js";import{ut as c}from"./words.js";import{n}from"./Prose.js";import{t}from"./Notice.js";import{t as d}from"./Sheet.js";function f(l,r){let a=e(null)
,n=async()=>{let e=await l()
;await u(navigator.languages,s),a.value=e
}
;return function(e){let{value:u}=a
,l=u!==null&&u!==`failed`
;if(i(()=>{l||n().catch(()=>a.value=`failed`)
},[]),l)return o(u.default,{...e});let s=u?o(t,{kind:`error`,children:c(`page.failed`)}):o(`p`,{class:`soft`,children:c(`loading`)})
;return r?o(d,{title:c(r),children:s}):s}}
function p({text:e,section:u=`channel`}){return o(n,{section:u,name:l.value.name,lang:r(e),text:a(e).replace(/(run) `holdfast channel try NAME --register`/gi,(e,u)=>`${u===`Run`?`Choose`:`choose`} “Register at the provider” under Connect`)})}
export{f as n,p as t};
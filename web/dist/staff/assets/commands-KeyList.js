import{Br as e,Cn as t,En as n,Mn as r,kn as i,mt as a,vt as o,yn as s}from"./shared.js";import{J as c,K as l,X as u,Y as d,Z as f,q as p}from"./work.js";var m={commands:`commands.title`,keys:`keys.title`,accept:`keys.accept`,decline:`keys.decline`,ready:`own.toggle`,next:`keys.next`,previous:`keys.previous`,nth:`keys.nth`,whisper:`write.toColleagues`,transfer:`transfer.long`,person:`person.long`,finish:`finish.long`,part:`keys.part`,write:`keys.write`,invite:`invite.long`,tag:`tags.add`,park:`park.long`,sendAndPark:`park.send`,sendAndComplete:`finish.send`}
;function h(e){return e===`park`||e===`sendAndPark`?i()||!!n.value?.services.some(r):e===`sendAndComplete`?i():e!==`tag`||t().length>0}
function g({onClose:t}){let n=e(null)
,r=e(``)
,i=(e,t)=>{if(n.value!==t||[`Control`,`Alt`,`Shift`,`Meta`,`Tab`].includes(e.key))return;e.preventDefault(),e.stopPropagation();
let i=e.key===`Escape`?null:u(e)
,a=i===null||/^(Ctrl|Alt) |^F\d+$/.test(i)
;r.value=a&&c(t,i)?``:f(a?`keys.taken`:`keys.bare`,{key:i??``}),n.value=null
}
;return s(a,{label:f(`keys.title`),class:`key-list`,onClose:t,children:[s(`h2`,{children:f(`keys.title`)}),s(`dl`,{children:Object.keys(p).filter(h).map(e=>s(`div`,{children:[s(`dt`,{children:f(m[e])}),s(`dd`,{children:l.includes(e)?s(`kbd`,{children:d(e)}):s(`button`,{type:`button`,"aria-label":f(`keys.change`,{command:f(m[e]),key:d(e)}),onClick:()=>n.value=e,onKeyDown:t=>i(t,e),onBlur:()=>n.value=null,children:s(`kbd`,{children:n.value===e?f(`keys.press`):d(e)})})})]},e))}),s(`p`,{class:`trouble`,role:`alert`,children:r.value}),s(`div`,{class:`row`,children:[s(`span`,{class:`grow small-text soft`,children:f(`keys.how`)}),s(o,{onClick:t,children:f(`keys.close`)})]})]})}
export{g as KeyList};
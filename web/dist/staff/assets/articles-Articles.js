import{At as e,C as t,Cn as n,Dr as r,Er as i,Gn as a,Hr as o,Kr as s,Mr as c,Qt as l,_n as u,_t as d,at as f,ct as p,gn as m,gt as h,it as g,k as _,l as v,lr as y,nr as b,nt as x,qr as S,rt as C,ur as w,vr as T,w as E,yr as D,zn as O,zr as ee}from"./shared.js";import{D as te,T as ne}from"./talk.js";var k=r({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>i(()=>import(`./articles-de.js`),[],import.meta.url)})
,A=3e5
,j=e=>e.field&&e.detail?w(p(e.detail)):f(e)
,M=e=>t({article:``,view:``,...e},{step:!0})
,N=e=>({"If-Match":String(e)})
,P=()=>O(`GET /v1/knowledge/articles`,{timeoutMs:A})
,F=(e,t)=>O(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
;function re(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}
var I=500
,L=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,ie=[`removed`,`changed`,`added`]
;function R({title:t,children:n}){return m(`div`,{class:`row`,children:[m(`h2`,{class:`grow cut`,dir:`auto`,children:t}),n,m(h,{bare:!0,icon:e,iconLabel:k(`back`),onClick:()=>M({})})]})}
var z=({text:e})=>e?m(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function B({label:e,checked:t,onChange:n}){return m(`label`,{class:`row`,children:[m(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>n(e.checked)}),e]})}
var V=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function H({list:e,units:t,onChange:r}){let i=[...new Set([...e.units,...t])]
;return i.length<2?null:m(`fieldset`,{children:[m(`legend`,{children:[m(`b`,{children:k(`field.units`)}),` `,e.may_share&&m(`span`,{class:`soft`,children:k(`units.hint`)})]}),m(`div`,{class:`row wraps`,children:i.map(e=>m(B,{label:y(e,n.value?.units.find(t=>t.unit===e)?.title),checked:t.includes(e),onChange:n=>r(n?[...t,e]:t.filter(t=>t!==e))},e))})]})}
function U({title:e,rows:t,open:n}){return t.length===0?null:m(`details`,{class:`article-changes`,open:n,children:[m(`summary`,{children:e}),m(`ul`,{children:[t.slice(0,I).map(([e,t],n)=>m(`li`,{children:[m(`bdi`,{children:e}),` `,m(`span`,{class:`soft`,children:t})]},n)),t.length>I&&m(`li`,{class:`soft`,children:k(`more`,{count:t.length-I})})]})]})}
function W({result:{changes:e,skipped:t,kept_internal:n,warnings:r=[]}}){let i=e=>L.filter(t=>e.includes(t)).map(e=>k(`field.${e}`))
;return m(S,{children:[m(U,{title:k(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,w(p(t))]),open:t.some(({error:e})=>e)}),m(U,{title:k(`warnings`,{count:r.length}),rows:r.map(({source:e,message:t})=>[e,w(p(t))]),open:!0}),m(U,{title:k(`import.kept`),rows:n.map(e=>[e,``]),open:!0}),m(U,{title:k(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),ie.map(t=>{let n=e.filter(({change:e})=>e===t)
,r=n.map(({title:e,fields:t,internal:n})=>[e,[k(n?`field.internal`:`public`),i(t).join(`, `)].filter(Boolean).join(` · `)])
;return m(U,{title:k(t,{count:n.length}),rows:r,open:n.length<=20},t)}),e.length===0&&m(`p`,{children:k(`same`)})]})}
function G(e){let{id:t,list:n,reload:r}=e
,i=g(async()=>t?F(t):null,t,n.version)
,[a,o]=[i.data.value,i.problem.value]
;return t&&!a?m(z,{text:o?x(o,j):``}):m(K,{...e,stored:a,reload:()=>r().then(()=>i.load())})}
function K({id:e,list:t,reload:n,saved:r,stored:i}){let o=ee(()=>new b(`sessionStorage`,`holdfast.articles.${a.peek()?.agent}.`),[])
,l=c(o.get(e)??null)
,{content:u,from:d}=l.value??{content:i??{title:``,text:``,units:V(t)},from:i}
,{busy:f,error:g,run:_}=C(j)
,y=c(!1)
,x=t.articles.find(t=>t.id===e)?.editable===!1
,S=t=>{[l.value,r.value]=[t,null],o.set(e,t)
}
,T=e=>S({from:d,content:{...u,...e}})
;s(()=>{let e=v()
;e&&!x&&T({questions:[...new Set([...u.questions??[],e])]})
},[]);
let E=async t=>{let{version:i,articles:a}=await P()
,o=a.map(e=>e.id)
,s=o.includes(e)?await F(e,i):null
;if(JSON.stringify(s)!==JSON.stringify(d))return S({content:u,from:s}),g.value=k(`conflict`),n();let c=e||re(u.title,o)
,l={path:{article:c},header:N(i),timeoutMs:A}
,{changes:f,warnings:m=[]}=t?await O(`PUT /v1/knowledge/articles/{article}`,{...l,body:t}):await O(`DELETE /v1/knowledge/articles/{article}`,l)
;await n(),S(null);
let h=m.map(({message:e})=>k(`warning`,{message:w(p(e))}))
;f.some(({masked:e})=>e)&&h.push(k(`masked`)),r.value={id:c,notes:h},t&&e||M(t?{article:c}:{})
}
,D=()=>{y.value&&_(()=>E(null)),y.value=!y.value
}
;return m(`form`,{class:`article-form`,"aria-busy":f.value,onSubmit:e=>{e.preventDefault(),_(()=>E(u))
},children:[m(R,{title:i?.title??k(`new`),children:e&&m(`span`,{class:`soft small-text cut`,children:k(`id`,{id:e})})}),m(`fieldset`,{disabled:x||f.value,children:m(q,{list:t,content:u,onChange:T})}),m(`p`,{class:`soft`,children:k(x?`foreign`:`personal`)}),m(z,{text:g.value}),m(`div`,{class:`row wraps`,hidden:x,children:[m(h,{primary:!0,type:`submit`,children:k(`save`)}),l.value&&m(h,{bare:!0,onClick:()=>S(null),children:k(`discard`)}),m(`span`,{class:`grow soft`,role:`status`,children:r.value?.id===e&&[k(`saved`),...r.value.notes].join(` `)}),e&&m(h,{bare:!y.value,onClick:D,children:k(y.value?`delete.sure`:`delete`)})]})]})}
function q({list:e,content:t,onChange:n}){let r=e=>({label:k(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>n({[e]:t.value})})
;return m(S,{children:[m(d,{...r(`title`),required:!0,maxLength:300}),m(`div`,{class:`pair`,children:[m(d,{...r(`text`),hint:`Markdown`,required:!0,lines:10}),m(`section`,{class:`labelled article-preview`,"aria-label":k(`preview`),children:[m(`span`,{class:`label`,children:k(`preview`)}),m(ne,{text:t.text,markdown:!0})]})]}),m(d,{label:k(`field.questions`),hint:k(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>n({questions:e.value.split(`
`)})}),m(`div`,{class:`pair`,children:[m(d,{...r(`url`),hint:k(`optional`),type:`url`}),m(d,{...r(`language`),hint:k(`language.hint`)})]}),m(H,{list:e,units:t.units??[],onChange:e=>n({units:e})}),m(B,{label:k(`internal.long`),checked:t.internal===!0,onChange:e=>n({internal:e})})]})}
var J=24<<20
,Y=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,X=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ae(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:X(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(k(`import.unreadable`,{name:X(e)})),r.readAsDataURL(Y.test(e.name)?e:new Blob)
})}
function oe({list:e,reload:t}){let n=c({files:[],units:V(e)})
,r=c(null)
,i=c(``)
,{busy:a,error:o,run:s}=C(j)
,{files:l,prune:u,overwrite:f,units:p=[],base_url:g}=n.value
,_=e=>{[n.value,r.value,i.value]=[{...n.value,...e},null,``]
}
,v=async()=>{r.value=await O(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:n.value,timeoutMs:A})
}
,y=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(X(e)))
;_({files:[]}),t.reduce((e,t)=>e+(Y.test(t.name)?t.size:0),0)>J?o.value=k(`import.tooLarge`):(_({files:await Promise.all(t.map(ae)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await v())
}
,b=async({version:e})=>{r.value=null;
let a=await O(`POST /v1/knowledge/import`,{header:N(e),body:n.value,timeoutMs:A})
;_({files:[]}),await t(),i.value=k(`applied`,{count:a.changes.length,version:a.version})
}
,x=r.value
;return m(`form`,{"aria-busy":a.value,onSubmit:e=>{e.preventDefault(),s(()=>x?b(x):v())
},children:[m(R,{title:k(`import.title`)}),m(`p`,{class:`soft`,children:[k(`import.formats`),` `,k(`personal`)]}),m(`fieldset`,{disabled:a.value,children:[m(`div`,{class:`row wraps`,children:[m(Z,{label:k(`import.files`),onChoose:e=>void s(()=>y(e))}),m(Z,{label:k(`import.folder`),onChoose:e=>void s(()=>y(e)),isFolder:!0}),l.length>0&&m(`span`,{class:`soft`,children:k(`import.chosen`,{count:l.length})})]}),m(d,{label:k(`import.base`),hint:k(`import.base.hint`),type:`url`,value:g??``,onInput:({currentTarget:e})=>_({base_url:e.value})}),m(H,{list:e,units:p,onChange:e=>_({units:e})}),m(B,{label:k(`import.overwrite`),checked:f===!0,onChange:e=>_({overwrite:e})}),m(B,{label:k(p.length>0&&p.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:u===!0,onChange:e=>_({prune:e})})]}),m(z,{text:o.value}),x&&m(W,{result:x}),m(`div`,{class:`row`,children:[l.length>0&&x?.changes.length!==0&&m(h,{primary:!0,type:`submit`,children:x?k(`apply`,{count:x.changes.length}):k(`import.check`)}),m(`span`,{role:`status`,children:a.value?k(`working`):i.value})]})]})}
function Z({label:e,isFolder:t,onChoose:n}){let r=o(null)
;return m(S,{children:[m(h,{onClick:()=>r.current?.click(),children:e}),m(`input`,{ref:r,type:`file`,hidden:!0,multiple:!0,...t&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{n([...e.files??[]]),e.value=``
}})]})}
function Q({list:e,reload:t}){let n=c(0)
,r={before:n.value||e.version+1}
,{data:i}=g(()=>O(`GET /v1/knowledge/versions`,{query:r}),String(r.before))
,a=c(null)
,{busy:o,error:s,run:l}=C(j)
,d=async e=>{let t=await O(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:A})
;a.value={version:e,result:t}
}
,f=async(e,r)=>{await O(`POST /v1/knowledge/restore`,{header:N(r),body:{version:e},timeoutMs:A}),[a.value,n.value]=[null,0],await t()
}
,[p,_]=[a.value,i.value?.versions.at(-1)?.version??0]
;return m(`form`,{"aria-busy":o.value,children:[m(R,{title:k(`versions`)}),m(z,{text:s.value}),e.version===0&&m(`p`,{class:`soft`,children:k(`versions.none`)}),m(`ul`,{class:`article-versions`,children:i.value?.versions.map(({version:t,at:n,author:r})=>m(`li`,{children:[m(`div`,{class:`row`,children:[m(`b`,{children:k(`version`,{version:t})}),m(`span`,{class:`grow soft`,children:[T(n),` · `,u(r.replace(/^\w+:/,``))]}),t===e.version?m(`span`,{class:`chip`,children:k(`versions.active`)}):m(h,{small:!0,onClick:()=>void l(()=>d(t)),children:k(`versions.compare`)})]}),p?.version===t&&m(W,{result:p.result}),p?.version===t&&p.result.changes.length>0&&m(`div`,{children:m(h,{primary:!0,onClick:()=>void l(()=>f(t,p.result.version)),children:k(`versions.restore`,{version:t})})})]},t))}),m(`div`,{class:`row`,children:[n.value>0&&m(h,{onClick:()=>n.value=0,children:k(`versions.newest`)}),_>1&&m(h,{onClick:()=>n.value=_,children:k(`versions.older`)})]})]})}
var $=200
,se=5e3
;function ce({tabs:e}){let t=g(P,``)
,{article:n=``,view:r}=E.value
,[i,a]=[t.data.value,t.problem.value]
,o=c(null)
,l=()=>t.load()
;return s(()=>void te(),[]),s(()=>{let e=i?.search===`indexing`||i?.search===`failing`?setTimeout(l,se):void 0
;return()=>clearTimeout(e)},[i]),m(`main`,{class:`library articles ${n||r?`edits`:``}`,children:[m(`h1`,{class:`unseen`,children:k(`title`)}),m(`div`,{class:`entries`,children:[e,i&&m(le,{list:i,open:n}),a&&m(`p`,{class:`empty`,role:`alert`,children:x(a)})]}),m(`div`,{class:`leaf`,children:[i&&r===`import`&&m(oe,{list:i,reload:l}),i&&r===`versions`&&m(Q,{list:i,reload:l}),i&&(n||r===`new`)&&m(G,{id:n,list:i,reload:l,saved:o},n),i&&!n&&!r&&m(`p`,{class:`empty`,children:k(i.articles.length?`choose`:`intro`)})]})]})}
function le({list:e,open:t}){let n=c(``)
,r=_(n.value)
,i=e.articles.filter(({id:e,title:t})=>_(`${t} ${e}`).includes(r)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return m(S,{children:[m(`div`,{class:`row`,children:[m(`input`,{type:`search`,class:`field`,"aria-label":k(`find`),placeholder:k(`find`),onInput:({currentTarget:e})=>n.value=e.value}),m(h,{icon:l,onClick:()=>M({view:`new`}),children:k(`new`)})]}),m(`div`,{class:`row article-tools`,children:[m(`span`,{class:`grow soft small-text`,role:`status`,children:[k(`count`,{count:i.length}),` · `,k(`search.${e.search}`,{error:e.search_error??``})]}),m(h,{small:!0,onClick:()=>M({view:`import`}),children:k(`import`)}),m(h,{small:!0,onClick:()=>M({view:`versions`}),children:k(`versions`)})]}),m(`ul`,{children:[i.slice(0,$).map(({id:e,title:n,language:r,internal:i,embedding_failed:a})=>m(`li`,{children:m(`button`,{type:`button`,"aria-current":t===e||void 0,onClick:()=>M({article:e}),children:[m(`span`,{class:`row`,children:[m(`span`,{class:`cut grow`,dir:`auto`,children:n}),r&&m(`span`,{class:`soft small-text`,children:D(r)}),i&&m(`span`,{class:`small-text article-internal`,children:k(`field.internal`)})]}),a&&m(`span`,{class:`soft small-text`,children:k(`search.rejected`)})]})},e)),i.length>$&&m(`li`,{class:`empty`,children:k(`narrow`)})]})]})}
export{ce as Articles};
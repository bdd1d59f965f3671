import{t as j}from"./defineProperty.js";import{a as li,i as ui,n as di,r as i,t as a}from"./classPrivateFieldGet2.js";function o(e){this.content=e
}
o.prototype={constructor:o,find:function(e){for(var t=0
;t<this.content.length;t+=2)if(this.content[t]===e)return t;return-1},get:function(e){var t=this.find(e)
;return t==-1?void 0:this.content[t+1]},update:function(e,t,n){var r=n&&n!=e?this.remove(n):this
,i=r.find(e)
,a=r.content.slice()
;return i==-1?a.push(n||e,t):(a[i+1]=t,n&&(a[i]=n)),new o(a)},remove:function(e){var t=this.find(e)
;if(t==-1)return this;var n=this.content.slice()
;return n.splice(t,2),new o(n)},addToStart:function(e,t){return new o([e,t].concat(this.remove(e).content))},addToEnd:function(e,t){var n=this.remove(e).content.slice()
;return n.push(e,t),new o(n)},addBefore:function(e,t,n){var r=this.remove(t)
,i=r.content.slice()
,a=r.find(e)
;return i.splice(a==-1?i.length:a,0,t,n),new o(i)},forEach:function(e){for(var t=0
;t<this.content.length;t+=2)e(this.content[t],this.content[t+1])
},prepend:function(e){return(e=o.from(e)).size?new o(e.content.concat(this.subtract(e).content)):this},append:function(e){return(e=o.from(e)).size?new o(this.subtract(e).content.concat(e.content)):this},subtract:function(e){var t=this
;e=o.from(e);
for(var n=0
;n<e.content.length;n+=2)t=t.remove(e.content[n]);
return t},toObject:function(){var e={}
;return this.forEach(function(t,n){e[t]=n
}),e},get size(){return this.content.length>>1}},o.from=function(e){if(e instanceof o)return e;var t=[]
;if(e)for(var n
 in e)t.push(n,e[n]);
return new o(t)};
function s(e,t,n){for(let r=0
;;r++){if(r==e.childCount||r==t.childCount)return e.childCount==t.childCount?null:n;let i=e.child(r)
,a=t.child(r)
;if(i==a)n+=i.nodeSize;
else{if(!i.sameMarkup(a))return n;if(i.isText&&i.text!=a.text){let e=i.text
,t=a.text
,r=0
;for(;e[r]==t[r];r++)n++;
return r&&r<e.length&&r<t.length&&u(e.charCodeAt(r-1))&&l(e.charCodeAt(r))&&n--,n}if(i.content.size||a.content.size){let e=s(i.content,a.content,n+1)
;if(e!=null)return e}n+=i.nodeSize
}}}
function c(e,t,n,r){for(let i=e.childCount
,a=t.childCount
;;){if(i==0||a==0)return i==a?null:{a:n,b:r};let o=e.child(--i)
,s=t.child(--a)
,d=o.nodeSize
;if(o==s)n-=d,r-=d;
else{if(!o.sameMarkup(s))return{a:n,b:r};if(o.isText&&o.text!=s.text){let e=o.text
,t=s.text
,i=e.length
,a=t.length
;for(;i>0&&a>0&&e[i-1]==t[a-1];)i--,a--,n--,r--;
return i&&a&&i<e.length&&u(e.charCodeAt(i-1))&&l(e.charCodeAt(i))&&(n++,r++),{a:n,b:r}}if(o.content.size||s.content.size){let e=c(o.content,s.content,n-1,r-1)
;if(e)return e}n-=d,r-=d
}}}
function l(e){return e>=56320&&e<57344}
function u(e){return e>=55296&&e<56320}
var d=class e{constructor(e,t){if(this.content=e,this.size=t||0,t==null)for(let t=0
;t<e.length;t++)this.size+=e[t].nodeSize
}
nodesBetween(e,t,n,r=0,i){for(let a=0
,o=0
;o<t;a++){let s=this.content[a]
,c=o+s.nodeSize
;if(c>e&&n(s,r+o,i||null,a)!==!1&&s.content.size){let i=o+1
;s.nodesBetween(Math.max(0,e-i),Math.min(s.content.size,t-i),n,r+i)
}o=c
}}
descendants(e){this.nodesBetween(0,this.size,e)
}
textBetween(e,t,n,r){let i=``
,a=!0
;return this.nodesBetween(e,t,(o,s)=>{let c=o.isText?o.text.slice(Math.max(e,s)-s,t-s):o.isLeaf?r?typeof r==`function`?r(o):r:o.type.spec.leafText?o.type.spec.leafText(o):``:``
;o.isBlock&&(o.isLeaf&&c||o.isTextblock)&&n&&(a?a=!1:i+=n),i+=c
},0),i}
append(t){if(!t.size)return this;if(!this.size)return t;let n=this.lastChild
,r=t.firstChild
,i=this.content.slice()
,a=0
;for(n.isText&&n.sameMarkup(r)&&(i[i.length-1]=n.withText(n.text+r.text),a=1);a<t.content.length;a++)i.push(t.content[a]);
return new e(i,this.size+t.size)}
cut(t,n=this.size){if(t==0&&n==this.size)return this;let r=[]
,i=0
;if(n>t)for(let e=0
,a=0
;a<n;e++){let o=this.content[e]
,s=a+o.nodeSize
;s>t&&((a<t||s>n)&&(o=o.isText?o.cut(Math.max(0,t-a),Math.min(o.text.length,n-a)):o.cut(Math.max(0,t-a-1),Math.min(o.content.size,n-a-1))),r.push(o),i+=o.nodeSize),a=s
}return new e(r,i)}
cutByIndex(t,n){return t==n?e.empty:t==0&&n==this.content.length?this:new e(this.content.slice(t,n))}
replaceChild(t,n){let r=this.content[t]
;if(r==n)return this;let i=this.content.slice()
,a=this.size+n.nodeSize-r.nodeSize
;return i[t]=n,new e(i,a)}
addToStart(t){return new e([t].concat(this.content),this.size+t.nodeSize)}
addToEnd(t){return new e(this.content.concat(t),this.size+t.nodeSize)}
eq(e){if(this.content.length!=e.content.length)return!1;for(let t=0
;t<this.content.length;t++)if(!this.content[t].eq(e.content[t]))return!1;return!0}
get firstChild(){return this.content.length?this.content[0]:null}
get lastChild(){return this.content.length?this.content[this.content.length-1]:null}
get childCount(){return this.content.length}
child(e){let t=this.content[e]
;if(!t)throw RangeError(`Index `+e+` out of range for `+this);return t}
maybeChild(e){return this.content[e]||null}
forEach(e){for(let t=0
,n=0
;t<this.content.length;t++){let r=this.content[t]
;e(r,n,t),n+=r.nodeSize
}}
findDiffStart(e,t=0){return s(this,e,t)}
findDiffEnd(e,t=this.size,n=e.size){return c(this,e,t,n)}
findIndex(e){if(e==0)return p(0,e);if(e==this.size)return p(this.content.length,e);if(e>this.size||e<0)throw RangeError(`Position ${e} outside of fragment (${this})`);for(let t=0
,n=0
;;t++){let r=this.child(t)
,i=n+r.nodeSize
;if(i>=e)return i==e?p(t+1,i):p(t,n);n=i
}}
toString(){return`<`+this.toStringInner()+`>`}
toStringInner(){return this.content.join(`, `)}
toJSON(){return this.content.length?this.content.map(e=>e.toJSON()):null}
static fromJSON(t,n){if(!n)return e.empty;if(!Array.isArray(n))throw RangeError(`Invalid input for Fragment.fromJSON`);return e.fromArray(n.map(t.nodeFromJSON))}
static fromArray(t){if(!t.length)return e.empty;let n
,r=0
;for(let e=0
;e<t.length;e++){let i=t[e]
;r+=i.nodeSize,e&&i.isText&&t[e-1].sameMarkup(i)?(n||=t.slice(0,e),n[n.length-1]=i.withText(n[n.length-1].text+i.text)):n&&n.push(i)
}return new e(n||t,r)}
static from(t){if(!t)return e.empty;if(t instanceof e)return t;if(Array.isArray(t))return this.fromArray(t);if(t.attrs)return new e([t],t.nodeSize);throw RangeError(`Can not convert `+t+` to a Fragment`+(t.nodesBetween?` (looks like multiple versions of prosemirror-model were loaded)`:``))}
}
;d.empty=new d([],0);
var f={index:0,offset:0}
;function p(e,t){return f.index=e,f.offset=t,f}
function m(e,t){if(e===t)return!0;if(!(e&&typeof e==`object`)||!(t&&typeof t==`object`))return!1;let n=Array.isArray(e)
;if(Array.isArray(t)!=n)return!1;if(n){if(e.length!=t.length)return!1;for(let n=0
;n<e.length;n++)if(!m(e[n],t[n]))return!1}else{for(let n
 in e)if(!(n in t)||!m(e[n],t[n]))return!1;for(let n
 in t)if(!(n in e))return!1}return!0}
var h=class e{constructor(e,t){this.type=e,this.attrs=t
}
addToSet(e){let t
,n=!1
;for(let r=0
;r<e.length;r++){let i=e[r]
;if(this.eq(i))return e;if(this.type.excludes(i.type))t||=e.slice(0,r);
else if(i.type.excludes(this.type))return e;else!n&&i.type.rank>this.type.rank&&((t||=e.slice(0,r)).push(this),n=!0),t&&t.push(i)
}return t||=e.slice(),n||t.push(this),t}
removeFromSet(e){for(let t=0
;t<e.length;t++)if(this.eq(e[t]))return e.slice(0,t).concat(e.slice(t+1));return e}
isInSet(e){for(let t=0
;t<e.length;t++)if(this.eq(e[t]))return!0;return!1}
eq(e){return this==e||this.type==e.type&&m(this.attrs,e.attrs)}
toJSON(){let e={type:this.type.name}
;for(let t
 in this.attrs){e.attrs=this.attrs;
break}return e}
static fromJSON(e,t){if(!t)throw RangeError(`Invalid input for Mark.fromJSON`);let n=e.marks[t.type]
;if(!n)throw RangeError(`There is no mark type ${t.type} in this schema`);return n.create(t.attrs)}
static sameSet(e,t){if(e==t)return!0;if(e.length!=t.length)return!1;for(let n=0
;n<e.length;n++)if(!e[n].eq(t[n]))return!1;return!0}
static setFrom(t){if(!t||Array.isArray(t)&&t.length==0)return e.none;if(t instanceof e)return[t];let n=t.slice()
;return n.sort((e,t)=>e.type.rank-t.type.rank),n}
}
;h.none=[];
var g=class extends Error{}
,_=class e{constructor(e,t,n){this.content=e,this.openStart=t,this.openEnd=n
}
get size(){return this.content.size-this.openStart-this.openEnd}
insertAt(t,n){let r=y(this.content,t+this.openStart,n,this.openStart+1,this.openEnd+1)
;return r&&new e(r,this.openStart,this.openEnd)}
removeBetween(t,n){return new e(v(this.content,t+this.openStart,n+this.openStart),this.openStart,this.openEnd)}
eq(e){return this.content.eq(e.content)&&this.openStart==e.openStart&&this.openEnd==e.openEnd}
toString(){return this.content+`(`+this.openStart+`,`+this.openEnd+`)`}
toJSON(){if(!this.content.size)return null;let e={content:this.content.toJSON()}
;return this.openStart>0&&(e.openStart=this.openStart),this.openEnd>0&&(e.openEnd=this.openEnd),e}
static fromJSON(t,n){if(!n)return e.empty;let r=n.openStart||0
,i=n.openEnd||0
;if(typeof r!=`number`||typeof i!=`number`)throw RangeError(`Invalid input for Slice.fromJSON`);return new e(d.fromJSON(t,n.content),r,i)}
static maxOpen(t,n=!0){let r=0
,i=0
;for(let e=t.firstChild
;e&&!e.isLeaf&&(n||!e.type.spec.isolating);e=e.firstChild)r++;
for(let e=t.lastChild
;e&&!e.isLeaf&&(n||!e.type.spec.isolating);e=e.lastChild)i++;
return new e(t,r,i)}
}
;_.empty=new _(d.empty,0,0);
function v(e,t,n){let{index:r,offset:i}=e.findIndex(t)
,a=e.maybeChild(r)
,{index:o,offset:s}=e.findIndex(n)
;if(i==t||a.isText){if(s!=n&&!e.child(o).isText)throw RangeError(`Removing non-flat range`);return e.cut(0,t).append(e.cut(n))}if(r!=o)throw RangeError(`Removing non-flat range`);return e.replaceChild(r,a.copy(v(a.content,t-i-1,n-i-1)))}
function y(e,t,n,r,i,a){let{index:o,offset:s}=e.findIndex(t)
,c=e.maybeChild(o)
;if(s==t||c.isText)return a&&r<=0&&i<=0&&!a.canReplace(o,o,n)?null:e.cut(0,t).append(n).append(e.cut(t));let l=y(c.content,t-s-1,n,o==0?r-1:0,o==e.childCount-1?i-1:0,c)
;return l&&e.replaceChild(o,c.copy(l))}
function b(e,t,n,r){let i=e.index(r)
,a=e.node(r)
;if(i==t.index(r)&&r<e.depth-n.openStart){let o=b(e,t,n,r+1)
;return a.copy(a.content.replaceChild(i,o))}if(!n.content.size)return T(a,D(e,t,r));if(!n.openStart&&!n.openEnd&&e.depth==r&&t.depth==r){let r=e.parent
,i=r.content
;return T(r,i.cut(0,e.parentOffset).append(n.content).append(i.cut(t.parentOffset)))}{let{start:i,end:o}=function(e,t){let n=t.depth-e.openStart
,r=t.node(n).copy(e.content)
;for(let e=n-1
;e>=0;e--)r=t.node(e).copy(d.from(r));
return{start:r.resolveNoCache(e.openStart+n),end:r.resolveNoCache(r.content.size-e.openEnd-n)}}(n,e)
;return T(a,E(e,i,o,t,r))}}
function x(e,t){if(!t.type.compatibleContent(e.type))throw new g(`Cannot join `+t.type.name+` onto `+e.type.name)}
function S(e,t,n){let r=e.node(n)
;return x(r,t.node(n)),r}
function C(e,t){let n=t.length-1
;n>=0&&e.isText&&e.sameMarkup(t[n])?t[n]=e.withText(t[n].text+e.text):t.push(e)
}
function w(e,t,n,r){let i=(t||e).node(n)
,a=0
,o=t?t.index(n):i.childCount
;e&&(a=e.index(n),e.depth>n?a++:e.textOffset&&(C(e.nodeAfter,r),a++));
for(let e=a
;e<o;e++)C(i.child(e),r);
t&&t.depth==n&&t.textOffset&&C(t.nodeBefore,r)
}
function T(e,t){if(!e.type.validContent(t))throw new g(`Invalid content for node `+e.type.name);return e.copy(t)}
function E(e,t,n,r,i){let a=e.depth>i&&S(e,t,i+1)
,o=r.depth>i&&S(n,r,i+1)
,s=[]
;return w(null,e,i,s),a&&o&&t.index(i)==n.index(i)?(x(a,o),C(T(a,E(e,t,n,r,i+1)),s)):(a&&C(T(a,D(e,t,i+1)),s),w(t,n,i,s),o&&C(T(o,D(n,r,i+1)),s)),w(r,null,i,s),new d(s)}
function D(e,t,n){let r=[]
;return w(null,e,n,r),e.depth>n&&C(T(S(e,t,n+1),D(e,t,n+1)),r),w(t,null,n,r),new d(r)}
var ee=class e{constructor(e,t,n){this.pos=e,this.path=t,this.parentOffset=n,this.depth=t.length/3-1
}
resolveDepth(e){return e==null?this.depth:e<0?this.depth+e:e}
get parent(){return this.node(this.depth)}
get doc(){return this.node(0)}
node(e){return this.path[this.resolveDepth(e)*3]}
index(e){return this.path[this.resolveDepth(e)*3+1]}
indexAfter(e){return e=this.resolveDepth(e),this.index(e)+(e==this.depth&&!this.textOffset?0:1)}
start(e){return(e=this.resolveDepth(e))==0?0:this.path[e*3-1]+1}
end(e){return e=this.resolveDepth(e),this.start(e)+this.node(e).content.size}
before(e){if(!(e=this.resolveDepth(e)))throw RangeError(`There is no position before the top-level node`);return e==this.depth+1?this.pos:this.path[e*3-1]}
after(e){if(!(e=this.resolveDepth(e)))throw RangeError(`There is no position after the top-level node`);return e==this.depth+1?this.pos:this.path[e*3-1]+this.path[e*3].nodeSize}
get textOffset(){return this.pos-this.path[this.path.length-1]}
get nodeAfter(){let e=this.parent
,t=this.index(this.depth)
;if(t==e.childCount)return null;let n=this.pos-this.path[this.path.length-1]
,r=e.child(t)
;return n?e.child(t).cut(n):r}
get nodeBefore(){let e=this.index(this.depth)
,t=this.pos-this.path[this.path.length-1]
;return t?this.parent.child(e).cut(0,t):e==0?null:this.parent.child(e-1)}
posAtIndex(e,t){t=this.resolveDepth(t);
let n=this.path[t*3]
,r=t==0?0:this.path[t*3-1]+1
;for(let t=0
;t<e;t++)r+=n.child(t).nodeSize;
return r}
marks(){let e=this.parent
,t=this.index()
;if(e.content.size==0)return h.none;if(this.textOffset)return e.child(t).marks;let n=e.maybeChild(t-1)
,r=e.maybeChild(t)
;if(!n){let e=n
;n=r,r=e
}let i=n.marks
;for(var a=0
;a<i.length;a++)i[a].type.spec.inclusive!==!1||r&&i[a].isInSet(r.marks)||(i=i[a--].removeFromSet(i));
return i}
marksAcross(e){let t=this.parent.maybeChild(this.index())
;if(!t||!t.isInline)return null;let n=t.marks
,r=e.parent.maybeChild(e.index())
;for(var i=0
;i<n.length;i++)n[i].type.spec.inclusive!==!1||r&&n[i].isInSet(r.marks)||(n=n[i--].removeFromSet(n));
return n}
sharedDepth(e){for(let t=this.depth
;t>0;t--)if(this.start(t)<=e&&this.end(t)>=e)return t;return 0}
blockRange(e=this,t){if(e.pos<this.pos)return e.blockRange(this);for(let n=this.depth-(this.parent.inlineContent||this.pos==e.pos?1:0)
;n>=0;n--)if(e.pos<=this.end(n)&&(!t||t(this.node(n))))return new k(this,e,n);return null}
sameParent(e){return this.pos-this.parentOffset==e.pos-e.parentOffset}
max(e){return e.pos>this.pos?e:this}
min(e){return e.pos<this.pos?e:this}
toString(){let e=``
;for(let t=1
;t<=this.depth;t++)e+=(e?`/`:``)+this.node(t).type.name+`_`+this.index(t-1);
return e+`:`+this.parentOffset}
static resolve(t,n){if(!(n>=0&&n<=t.content.size))throw RangeError(`Position `+n+` out of range`);let r=[]
,i=0
,a=n
;for(let e=t
;;){let{index:t,offset:n}=e.content.findIndex(a)
,o=a-n
;if(r.push(e,t,i+n),!o||(e=e.child(t),e.isText))break;a=o-1,i+=n+1
}return new e(n,r,a)}
static resolveCached(t,n){let r=ne.get(t)
;if(r)for(let e=0
;e<r.elts.length;e++){let t=r.elts[e]
;if(t.pos==n)return t}else ne.set(t,r=new te);
let i=r.elts[r.i]=e.resolve(t,n)
;return r.i=(r.i+1)%O,i}
}
,te=class{constructor(){this.elts=[],this.i=0
}
}
,O=12
,ne=new WeakMap
,k=class{constructor(e,t,n){this.$from=e,this.$to=t,this.depth=n
}
get start(){return this.$from.before(this.depth+1)}
get end(){return this.$to.after(this.depth+1)}
get parent(){return this.$from.node(this.depth)}
get startIndex(){return this.$from.index(this.depth)}
get endIndex(){return this.$to.indexAfter(this.depth)}
}
,re=Object.create(null)
,ie=class e{constructor(e,t,n,r=h.none){this.type=e,this.attrs=t,this.marks=r,this.content=n||d.empty
}
get children(){return this.content.content}
get nodeSize(){return this.isLeaf?1:2+this.content.size}
get childCount(){return this.content.childCount}
child(e){return this.content.child(e)}
maybeChild(e){return this.content.maybeChild(e)}
forEach(e){this.content.forEach(e)
}
nodesBetween(e,t,n,r=0){this.content.nodesBetween(e,t,n,r,this)
}
descendants(e){this.nodesBetween(0,this.content.size,e)
}
get textContent(){return this.isLeaf&&this.type.spec.leafText?this.type.spec.leafText(this):this.textBetween(0,this.content.size,``)}
textBetween(e,t,n,r){return this.content.textBetween(e,t,n,r)}
get firstChild(){return this.content.firstChild}
get lastChild(){return this.content.lastChild}
eq(e){return this==e||this.sameMarkup(e)&&this.content.eq(e.content)}
sameMarkup(e){return this.hasMarkup(e.type,e.attrs,e.marks)}
hasMarkup(e,t,n){return this.type==e&&m(this.attrs,t||e.defaultAttrs||re)&&h.sameSet(this.marks,n||h.none)}
copy(t=null){return t==this.content?this:new e(this.type,this.attrs,t,this.marks)}
mark(t){return t==this.marks?this:new e(this.type,this.attrs,this.content,t)}
cut(e,t=this.content.size){return e==0&&t==this.content.size?this:this.copy(this.content.cut(e,t))}
slice(e,t=this.content.size,n=!1){if(e==t)return _.empty;let r=this.resolve(e)
,i=this.resolve(t)
,a=n?0:r.sharedDepth(t)
,o=r.start(a)
;return new _(r.node(a).content.cut(r.pos-o,i.pos-o),r.depth-a,i.depth-a)}
replace(e,t,n){return function(e,t,n){if(n.openStart>e.depth)throw new g(`Inserted content deeper than insertion position`);if(e.depth-n.openStart!=t.depth-n.openEnd)throw new g(`Inconsistent open depths`);return b(e,t,n,0)}(this.resolve(e),this.resolve(t),n)}
nodeAt(e){for(let t=this
;;){let{index:n,offset:r}=t.content.findIndex(e)
;if(!(t=t.maybeChild(n)))return null;if(r==e||t.isText)return t;e-=r+1
}}
childAfter(e){let{index:t,offset:n}=this.content.findIndex(e)
;return{node:this.content.maybeChild(t),index:t,offset:n}}
childBefore(e){if(e==0)return{node:null,index:0,offset:0};let{index:t,offset:n}=this.content.findIndex(e)
;if(n<e)return{node:this.content.child(t),index:t,offset:n};let r=this.content.child(t-1)
;return{node:r,index:t-1,offset:n-r.nodeSize}}
resolve(e){return ee.resolveCached(this,e)}
resolveNoCache(e){return ee.resolve(this,e)}
rangeHasMark(e,t,n){let r=!1
;return t>e&&this.nodesBetween(e,t,e=>(n.isInSet(e.marks)&&(r=!0),!r)),r}
get isBlock(){return this.type.isBlock}
get isTextblock(){return this.type.isTextblock}
get inlineContent(){return this.type.inlineContent}
get isInline(){return this.type.isInline}
get isText(){return this.type.isText}
get isLeaf(){return this.type.isLeaf}
get isAtom(){return this.type.isAtom}
toString(){if(this.type.spec.toDebugString)return this.type.spec.toDebugString(this);let e=this.type.name
;return this.content.size&&(e+=`(`+this.content.toStringInner()+`)`),se(this.marks,e)}
contentMatchAt(e){let t=this.type.contentMatch.matchFragment(this.content,0,e)
;if(!t)throw Error(`Called contentMatchAt on a node with invalid content`);return t}
canReplace(e,t,n=d.empty,r=0,i=n.childCount){let a=this.contentMatchAt(e).matchFragment(n,r,i)
,o=a&&a.matchFragment(this.content,t)
;if(!o||!o.validEnd)return!1;for(let e=r
;e<i;e++)if(!this.type.allowsMarks(n.child(e).marks))return!1;return!0}
canReplaceWith(e,t,n,r){if(r&&!this.type.allowsMarks(r))return!1;let i=this.contentMatchAt(e).matchType(n)
,a=i&&i.matchFragment(this.content,t)
;return a?a.validEnd:!1}
canAppend(e){return e.content.size?this.canReplace(this.childCount,this.childCount,e.content):this.type.compatibleContent(e.type)}
check(){this.type.checkContent(this.content),A(this.type.attrs,this.attrs,`node`,this.type.name);
let e=h.none
;for(let t=0
;t<this.marks.length;t++){let n=this.marks[t]
;A(n.type.attrs,n.attrs,`mark`,n.type.name),e=n.addToSet(e)
}if(!h.sameSet(e,this.marks))throw RangeError(`Invalid collection of marks for node ${this.type.name}: ${this.marks.map(e=>e.type.name)}`);this.content.forEach(e=>e.check())
}
toJSON(){let e={type:this.type.name}
;for(let t
 in this.attrs){e.attrs=this.attrs;
break}return this.content.size&&(e.content=this.content.toJSON()),this.marks.length&&(e.marks=this.marks.map(e=>e.toJSON())),e}
static fromJSON(e,t){if(!t)throw RangeError(`Invalid input for Node.fromJSON`);let n
;if(t.marks){if(!Array.isArray(t.marks))throw RangeError(`Invalid mark data for Node.fromJSON`);n=t.marks.map(e.markFromJSON)
}if(t.type==`text`){if(typeof t.text!=`string`)throw RangeError(`Invalid text node in JSON`);return e.text(t.text,n)}let r=d.fromJSON(e,t.content)
;return e.nodeType(t.type).create(t.attrs,r,n)}
}
;ie.prototype.text=void 0;
var ae=(()=>{let{stack:e}=Error(`/`)
;if(!e||!/\n\s*at\s/.test(e))return e=>e;let t=Object.create(null)
;return e=>(t[e],e)})()
,oe=class e extends ie{constructor(e,t,n,r){if(super(e,t,null,r),!n)throw RangeError(`Empty text nodes are not allowed`);this.text=n
}
toString(){return this.type.spec.toDebugString?this.type.spec.toDebugString(this):se(this.marks,JSON.stringify(this.text))}
get textContent(){return this.text}
textBetween(e,t){return ae(this.text.slice(e,t))}
get nodeSize(){return this.text.length}
mark(t){return t==this.marks?this:new e(this.type,this.attrs,this.text,t)}
withText(t){return t==this.text?this:new e(this.type,this.attrs,t,this.marks)}
cut(e=0,t=this.text.length){return e==0&&t==this.text.length?this:this.withText(ae(this.text.slice(e,t)))}
eq(e){return this.sameMarkup(e)&&this.text==e.text}
toJSON(){let e=super.toJSON()
;return e.text=this.text,e}
}
;function se(e,t){for(let n=e.length-1
;n>=0;n--)t=e[n].type.name+`(`+t+`)`;
return t}
function A(e,t,n,r){for(let i
 in t)if(!(i in e))throw RangeError(`Unsupported attribute ${i} for ${n} of type ${r}`);for(let n
 in e)e[n].validate&&e[n].validate(t[n])
}
var ce=class e{constructor(e){this.validEnd=e,this.next=[],this.wrapCache=[]
}
static parse(t,n){let r=new le(t,n)
;if(r.next==null)return e.empty;let i=ue(r)
;r.next&&r.err(`Unexpected trailing text`);
let a=_e(function(e){let t=[[]]
;return i(a(e,0),n()),t;function n(){return t.push([])-1}
function r(e,n,r){let i={term:r,to:n}
;return t[e].push(i),i}
function i(e,t){e.forEach(e=>e.to=t)
}
function a(e,t){if(e.type==`choice`)return e.exprs.reduce((e,n)=>e.concat(a(n,t)),[]);if(e.type==`seq`)for(let r=0
;;r++){let o=a(e.exprs[r],t)
;if(r==e.exprs.length-1)return o;i(o,t=n())
}else if(e.type==`star`){let o=n()
;return r(t,o),i(a(e.expr,o),o),[r(o)]}else if(e.type==`plus`){let o=n()
;return i(a(e.expr,t),o),i(a(e.expr,o),o),[r(o)]}else if(e.type==`opt`)return[r(t)].concat(a(e.expr,t));else if(e.type==`range`){let o=t
;for(let t=0
;t<e.min;t++){let t=n()
;i(a(e.expr,o),t),o=t
}if(e.max==-1)i(a(e.expr,o),o);
else for(let t=e.min
;t<e.max;t++){let t=n()
;r(o,t),i(a(e.expr,o),t),o=t
}return[r(o)]}else if(e.type==`name`)return[r(t,void 0,e.value)];else throw Error(`Unknown expr type`)}
}(i))
;return function(e,t){for(let n=0
,r=[e]
;n<r.length;n++){let e=r[n]
,i=!e.validEnd
,a=[]
;for(let t=0
;t<e.next.length;t++){let{type:n,next:o}=e.next[t]
;a.push(n.name),i&&!(n.isText||n.hasRequiredAttrs())&&(i=!1),r.indexOf(o)==-1&&r.push(o)
}i&&t.err(`Only non-generatable nodes (`+a.join(`, `)+`) in a required position (see https://prosemirror.net/docs/guide/#generatable)`)
}}(a,r),a}
matchType(e){for(let t=0
;t<this.next.length;t++)if(this.next[t].type==e)return this.next[t].next;return null}
matchFragment(e,t=0,n=e.childCount){let r=this
;for(let i=t
;r&&i<n;i++)r=r.matchType(e.child(i).type);
return r}
get inlineContent(){return this.next.length!=0&&this.next[0].type.isInline}
get defaultType(){for(let e=0
;e<this.next.length;e++){let{type:t}=this.next[e]
;if(!(t.isText||t.hasRequiredAttrs()))return t}return null}
compatible(e){for(let t=0
;t<this.next.length;t++)for(let n=0
;n<e.next.length;n++)if(this.next[t].type==e.next[n].type)return!0;return!1}
fillBefore(e,t=!1,n=0){let r=[this]
;function i(a,o){let s=a.matchFragment(e,n)
;if(s&&(!t||s.validEnd))return d.from(o.map(e=>e.createAndFill()));for(let e=0
;e<a.next.length;e++){let{type:t,next:n}=a.next[e]
;if(!(t.isText||t.hasRequiredAttrs())&&r.indexOf(n)==-1){r.push(n);
let e=i(n,o.concat(t))
;if(e)return e}}return null}
return i(this,[])}
findWrapping(e){for(let t=0
;t<this.wrapCache.length;t+=2)if(this.wrapCache[t]==e)return this.wrapCache[t+1];let t=this.computeWrapping(e)
;return this.wrapCache.push(e,t),t}
computeWrapping(e){let t=Object.create(null)
,n=[{match:this,type:null,via:null}]
;for(;n.length;){let r=n.shift()
,i=r.match
;if(i.matchType(e)){let e=[]
;for(let t=r
;t.type;t=t.via)e.push(t.type);
return e.reverse()}for(let e=0
;e<i.next.length;e++){let{type:a,next:o}=i.next[e]
;a.isLeaf||a.hasRequiredAttrs()||a.name in t||r.type&&!o.validEnd||(n.push({match:a.contentMatch,type:a,via:r}),t[a.name]=!0)
}}return null}
get edgeCount(){return this.next.length}
edge(e){if(e>=this.next.length)throw RangeError(`There's no ${e}th edge in this content match`);return this.next[e]}
toString(){let e=[]
;function t(n){e.push(n);
for(let r=0
;r<n.next.length;r++)e.indexOf(n.next[r].next)==-1&&t(n.next[r].next)
}
return t(this),e.map((t,n)=>{let r=n+(t.validEnd?`*`:` `)+` `
;for(let n=0
;n<t.next.length;n++)r+=(n?`, `:``)+t.next[n].type.name+`->`+e.indexOf(t.next[n].next);
return r}).join(`
`)}
}
;ce.empty=new ce(!0);
var le=class{constructor(e,t){this.string=e,this.nodeTypes=t,this.inline=null,this.pos=0,this.tokens=e.split(/\s*(?=\b|\W|$)/),this.tokens[this.tokens.length-1]==``&&this.tokens.pop(),this.tokens[0]==``&&this.tokens.shift()
}
get next(){return this.tokens[this.pos]}
eat(e){return this.next==e&&(this.pos++||!0)}
err(e){throw SyntaxError(e+` (in content expression '`+this.string+`')`)}
}
;function ue(e){let t=[]
;do t.push(de(e));
while(e.eat(`|`));return t.length==1?t[0]:{type:`choice`,exprs:t}}
function de(e){let t=[]
;do t.push(fe(e));
while(e.next&&e.next!=`)`&&e.next!=`|`);return t.length==1?t[0]:{type:`seq`,exprs:t}}
function fe(e){let t=function(e){if(e.eat(`(`)){let t=ue(e)
;return e.eat(`)`)||e.err(`Missing closing paren`),t}if(/\W/.test(e.next))e.err(`Unexpected token '`+e.next+`'`);
else{let t=function(e,t){let n=e.nodeTypes
,r=n[t]
;if(r)return[r];let i=[]
;for(let e
 in n){let r=n[e]
;r.isInGroup(t)&&i.push(r)
}return i.length==0&&e.err(`No node type or group '`+t+`' found`),i}(e,e.next).map(t=>(e.inline==null?e.inline=t.isInline:e.inline!=t.isInline&&e.err(`Mixing inline and block content`),{type:`name`,value:t}))
;return e.pos++,t.length==1?t[0]:{type:`choice`,exprs:t}}}(e)
;for(;;)if(e.eat(`+`))t={type:`plus`,expr:t};
else if(e.eat(`*`))t={type:`star`,expr:t};
else if(e.eat(`?`))t={type:`opt`,expr:t};
else if(e.eat(`{`))t=me(e,t);
else break;return t}
function pe(e){/\D/.test(e.next)&&e.err(`Expected number, got '`+e.next+`'`);
let t=Number(e.next)
;return e.pos++,t}
function me(e,t){let n=pe(e)
,r=n
;return e.eat(`,`)&&(r=e.next==`}`?-1:pe(e)),e.eat(`}`)||e.err(`Unclosed braced range`),{type:`range`,min:n,max:r,expr:t}}
function he(e,t){return t-e}
function ge(e,t){let n=[]
;return r(t),n.sort(he);function r(t){let i=e[t]
;if(i.length==1&&!i[0].term)return r(i[0].to);n.push(t);
for(let e=0
;e<i.length;e++){let{term:t,to:a}=i[e]
;!t&&n.indexOf(a)==-1&&r(a)
}}
}
function _e(e){let t=Object.create(null)
;return n(ge(e,0));function n(r){let i=[]
;r.forEach(t=>{e[t].forEach(({term:t,to:n})=>{if(!t)return;let r
;for(let e=0
;e<i.length;e++)i[e][0]==t&&(r=i[e][1]);
ge(e,n).forEach(e=>{r||i.push([t,r=[]]),r.indexOf(e)==-1&&r.push(e)
})
})
});
let a=t[r.join(`,`)]=new ce(r.indexOf(e.length-1)>-1)
;for(let e=0
;e<i.length;e++){let r=i[e][1].sort(he)
;a.next.push({type:i[e][0],next:t[r.join(`,`)]||n(r)})
}return a}
}
function ve(e){let t=Object.create(null)
;for(let n
 in e){let r=e[n]
;if(!r.hasDefault)return null;t[n]=r.default
}return t}
function ye(e,t){let n=Object.create(null)
;for(let r
 in e){let i=e[r]
,a=t&&t[r]
;if(a===void 0){if(i.hasDefault)a=i.default;
else throw RangeError(`No value supplied for attribute `+r)}else i.validate&&i.validate(a);
n[r]=a
}return n}
function be(e,t){let n=Object.create(null)
;if(t)for(let r
 in t)n[r]=new Ce(e,r,t[r]);
return n}
var xe=class e{constructor(e,t,n){this.name=e,this.schema=t,this.spec=n,this.markSet=null,this.groups=n.group?n.group.split(` `):[],this.attrs=be(e,n.attrs),this.defaultAttrs=ve(this.attrs),this.contentMatch=null,this.inlineContent=null,this.isBlock=!(n.inline||e==`text`),this.isText=e==`text`
}
get isInline(){return!this.isBlock}
get isTextblock(){return this.isBlock&&this.inlineContent}
get isLeaf(){return this.contentMatch==ce.empty}
get isAtom(){return this.isLeaf||!!this.spec.atom}
isInGroup(e){return this.groups.indexOf(e)>-1}
get whitespace(){return this.spec.whitespace||(this.spec.code?`pre`:`normal`)}
hasRequiredAttrs(){for(let e
 in this.attrs)if(this.attrs[e].isRequired)return!0;return!1}
compatibleContent(e){return this==e||this.contentMatch.compatible(e.contentMatch)}
computeAttrs(e){return!e&&this.defaultAttrs?this.defaultAttrs:ye(this.attrs,e)}
create(e=null,t,n){if(this.isText)throw Error(`NodeType.create can't construct text nodes`);return new ie(this,this.computeAttrs(e),d.from(t),h.setFrom(n))}
createChecked(e=null,t,n){return t=d.from(t),this.checkContent(t),new ie(this,this.computeAttrs(e),t,h.setFrom(n))}
createAndFill(e=null,t,n){if(e=this.computeAttrs(e),(t=d.from(t)).size){let e=this.contentMatch.fillBefore(t)
;if(!e)return null;t=e.append(t)
}let r=this.contentMatch.matchFragment(t)
,i=r&&r.fillBefore(d.empty,!0)
;return i?new ie(this,e,t.append(i),h.setFrom(n)):null}
validContent(e){let t=this.contentMatch.matchFragment(e)
;if(!t||!t.validEnd)return!1;for(let t=0
;t<e.childCount;t++)if(!this.allowsMarks(e.child(t).marks))return!1;return!0}
checkContent(e){if(!this.validContent(e))throw RangeError(`Invalid content for node ${this.name}: ${e.toString().slice(0,50)}`)}
checkAttrs(e){}
allowsMarkType(e){return this.markSet==null||this.markSet.indexOf(e)>-1}
allowsMarks(e){if(this.markSet==null)return!0;for(let t=0
;t<e.length;t++)if(!this.allowsMarkType(e[t].type))return!1;return!0}
allowedMarks(e){if(this.markSet==null)return e;let t
;for(let n=0
;n<e.length;n++)this.allowsMarkType(e[n].type)?t&&t.push(e[n]):t||=e.slice(0,n);
return t?t.length?t:h.none:e}
static compile(t,n){let r=Object.create(null)
;t.forEach((t,i)=>r[t]=new e(t,n,i));
let i=n.spec.topNode||`doc`
;if(!r[i])throw RangeError(`Schema is missing its top node type ('`+i+`')`);if(!r.text)throw RangeError(`Every schema needs a 'text' type`);for(let e
 in r.text.attrs)throw RangeError(`The text node type should not have attributes`);return r}
}
,Se=class extends Error{constructor(e,t){super(e),this.cause=t
}
}
,Ce=class{constructor(e,t,n){this.hasDefault=Object.prototype.hasOwnProperty.call(n,`default`),this.default=n.default;
let{validate:r}=n
;this.validate=typeof r==`string`?function(e,t,n){let r=n.split(`|`)
;return n=>{let i=n===null?`null`:typeof n
;if(r.indexOf(i)<0)throw new Se(`Expected value of type ${r} for attribute ${t} on type ${e}, got ${i}`)}}(e,t,r):r?e=>{try{r(e)
}catch(e){throw e instanceof Se?e:e instanceof Error?new Se(e.message,e):new Se(String(e))}}:void 0
}
get isRequired(){return!this.hasDefault}
}
,we=class e{constructor(e,t,n,r){this.name=e,this.rank=t,this.schema=n,this.spec=r,this.attrs=be(e,r.attrs),this.excluded=null;
let i=ve(this.attrs)
;this.instance=i?new h(this,i):null
}
create(e=null){return!e&&this.instance?this.instance:new h(this,ye(this.attrs,e))}
static compile(t,n){let r=Object.create(null)
,i=0
;return t.forEach((t,a)=>r[t]=new e(t,i++,n,a)),r}
removeFromSet(e){for(var t=0
;t<e.length;t++)e[t].type==this&&(e=e.slice(0,t).concat(e.slice(t+1)),t--);
return e}
isInSet(e){for(let t=0
;t<e.length;t++)if(e[t].type==this)return e[t]}
excludes(e){return this.excluded.indexOf(e)>-1}
}
,e=class{constructor(e){this.linebreakReplacement=null,this.cached=Object.create(null);
let t=this.spec={}
;for(let n
 in e)t[n]=e[n];
t.nodes=o.from(e.nodes),t.marks=o.from(e.marks||{}),this.nodes=xe.compile(this.spec.nodes,this),this.marks=we.compile(this.spec.marks,this);
let n=Object.create(null)
;for(let e
 in this.nodes){if(e in this.marks)throw RangeError(e+` can not be both a node and a mark`);let t=this.nodes[e]
,r=t.spec.content||``
,i=t.spec.marks
;if(t.contentMatch=n[r]||(n[r]=ce.parse(r,this.nodes)),t.inlineContent=t.contentMatch.inlineContent,t.spec.linebreakReplacement){if(this.linebreakReplacement)throw RangeError(`Multiple linebreak nodes defined`);if(!t.isInline||!t.isLeaf)throw RangeError(`Linebreak replacement nodes must be inline leaf nodes`);this.linebreakReplacement=t
}t.markSet=i==`_`?null:i?Te(this,i.split(` `)):i==``||!t.inlineContent?[]:null
}for(let e
 in this.marks){let t=this.marks[e]
,n=t.spec.excludes
;t.excluded=n==null?[t]:n==``?[]:Te(this,n.split(` `))
}this.nodeFromJSON=e=>ie.fromJSON(this,e),this.markFromJSON=e=>h.fromJSON(this,e),this.topNodeType=this.nodes[this.spec.topNode||`doc`],this.cached.wrappings=Object.create(null)
}
node(e,t=null,n,r){if(typeof e==`string`)e=this.nodeType(e);
else if(!(e instanceof xe))throw RangeError(`Invalid node type: `+e);else if(e.schema!=this)throw RangeError(`Node type from different schema used (`+e.name+`)`);return e.createChecked(t,n,r)}
text(e,t){let n=this.nodes.text
;return new oe(n,n.defaultAttrs,e,h.setFrom(t))}
mark(e,t){return typeof e==`string`&&(e=this.marks[e]),e.create(t)}
nodeType(e){let t=this.nodes[e]
;if(!t)throw RangeError(`Unknown node type: `+e);return t}
}
;function Te(e,t){let n=[]
;for(let r=0
;r<t.length;r++){let i=t[r]
,a=e.marks[i]
,o=a
;if(a)n.push(a);
else for(let t
 in e.marks){let r=e.marks[t]
;(i==`_`||r.spec.group&&r.spec.group.split(` `).indexOf(i)>-1)&&n.push(o=r)
}if(!o)throw SyntaxError(`Unknown mark type: '`+t[r]+`'`)}return n}
var Ee=class e{constructor(e,t){this.schema=e,this.rules=t,this.tags=[],this.styles=[];
let n=this.matchedStyles=[]
;t.forEach(e=>{if(e.tag!=null)this.tags.push(e);
else if(e.style!=null){let t=/[^=]*/.exec(e.style)[0]
;n.indexOf(t)<0&&n.push(t),this.styles.push(e)
}}),this.normalizeLists=!this.tags.some(t=>{if(!/^(ul|ol)\b/.test(t.tag)||!t.node)return!1;let n=e.nodes[t.node]
;return n.contentMatch.matchType(n)})
}
parse(e,t={}){let n=new ct(this,t,!1)
;return n.addAll(e,h.none,t.from,t.to),n.finish()}
parseSlice(e,t={}){let n=new ct(this,t,!0)
;return n.addAll(e,h.none,t.from,t.to),_.maxOpen(n.finish())}
matchTag(e,t,n){for(let r=n?this.tags.indexOf(n)+1:0
;r<this.tags.length;r++){let n=this.tags[r]
;if(lt(e,n.tag)&&(n.namespace===void 0||e.namespaceURI==n.namespace)&&(!n.context||t.matchesContext(n.context))){if(n.getAttrs){let t=n.getAttrs(e)
;if(t===!1)continue;n.attrs=t||void 0
}return n}}}
matchStyle(e,t,n,r){for(let i=r?this.styles.indexOf(r)+1:0
;i<this.styles.length;i++){let r=this.styles[i]
,a=r.style
;if(!(a.indexOf(e)!=0||r.context&&!n.matchesContext(r.context)||a.length>e.length&&(a.charCodeAt(e.length)!=61||a.slice(e.length+1)!=t))){if(r.getAttrs){let e=r.getAttrs(t)
;if(e===!1)continue;r.attrs=e||void 0
}return r}}}
static schemaRules(e){let t=[]
;function n(e){let n=e.priority==null?50:e.priority
,r=0
;for(;r<t.length;r++){let e=t[r]
;if((e.priority==null?50:e.priority)<n)break}t.splice(r,0,e)
}
for(let t
 in e.marks){let r=e.marks[t].spec.parseDOM
;r&&r.forEach(e=>{n(e=ut(e)),e.mark||e.ignore||e.clearMark||(e.mark=t)
})
}for(let t
 in e.nodes){let r=e.nodes[t].spec.parseDOM
;r&&r.forEach(e=>{n(e=ut(e)),e.node||e.ignore||e.mark||(e.node=t)
})
}return t}
static fromSchema(t){return t.cached.domParser||(t.cached.domParser=new e(t,e.schemaRules(t)))}
}
,et={address:!0,article:!0,aside:!0,blockquote:!0,body:!0,canvas:!0,dd:!0,div:!0,dl:!0,fieldset:!0,figcaption:!0,figure:!0,footer:!0,form:!0,h1:!0,h2:!0,h3:!0,h4:!0,h5:!0,h6:!0,header:!0,hgroup:!0,hr:!0,li:!0,noscript:!0,ol:!0,output:!0,p:!0,pre:!0,section:!0,table:!0,tfoot:!0,ul:!0}
,tt={head:!0,noscript:!0,object:!0,script:!0,style:!0,title:!0}
,nt={ol:!0,ul:!0}
,rt=1
,it=2
,at=4
;function ot(e,t,n){return t==null?e&&e.whitespace==`pre`?3:n&-5:(t?rt:0)|(t===`full`?it:0)}
var st=class{constructor(e,t,n,r,i,a){this.type=e,this.attrs=t,this.marks=n,this.solid=r,this.options=a,this.content=[],this.activeMarks=h.none,this.match=i||(a&at?null:e.contentMatch)
}
findWrapping(e){if(!this.match){if(!this.type)return[];let t=this.type.contentMatch.fillBefore(d.from(e))
;if(t)this.match=this.type.contentMatch.matchFragment(t);
else{let t=this.type.contentMatch
,n
;return(n=t.findWrapping(e.type))?(this.match=t,n):null}}return this.match.findWrapping(e.type)}
finish(e){if(!(this.options&rt)){let e=this.content[this.content.length-1]
,t
;e&&e.isText&&(t=/[ \t\r\n\u000c]+$/.exec(e.text))&&(e.text.length==t[0].length?this.content.pop():this.content[this.content.length-1]=e.withText(e.text.slice(0,e.text.length-t[0].length)))
}let t=d.from(this.content)
;return!e&&this.match&&(t=t.append(this.match.fillBefore(d.empty,!0))),this.type?this.type.create(this.attrs,t,this.marks):t}
inlineContext(e){return this.type?this.type.inlineContent:this.content.length?this.content[0].isInline:e.parentNode&&!et.hasOwnProperty(e.parentNode.nodeName.toLowerCase())}
}
,ct=class{constructor(e,t,n){this.parser=e,this.options=t,this.isOpen=n,this.open=0,this.localPreserveWS=!1;
let r=t.topNode
,i
,a=ot(null,t.preserveWhitespace,0)|(n?at:0)
;i=r?new st(r.type,r.attrs,h.none,!0,t.topMatch||r.type.contentMatch,a):new st(n?null:e.schema.topNodeType,null,h.none,!0,null,a),this.nodes=[i],this.find=t.findPositions,this.needsBlock=!1
}
get top(){return this.nodes[this.open]}
addDOM(e,t){e.nodeType==3?this.addTextNode(e,t):e.nodeType==1&&this.addElement(e,t)
}
addTextNode(e,t){let n=e.nodeValue
,r=this.top
,i=r.options&it?`full`:this.localPreserveWS||(r.options&rt)>0
,{schema:a}=this.parser
;if(i===`full`||r.inlineContext(e)||/[^ \t\r\n\u000c]/.test(n)){if(!i){if(n=n.replace(/[ \t\r\n\u000c]+/g,` `),/^[ \t\r\n\u000c]/.test(n)&&this.open==this.nodes.length-1){let t=r.content[r.content.length-1]
,i=e.previousSibling
;(!t||i&&i.nodeName==`BR`||t.isText&&/[ \t\r\n\u000c]$/.test(t.text))&&(n=n.slice(1))
}}else if(i===`full`)n=n.replace(/\r\n?/g,`
`);
else if(a.linebreakReplacement&&/[\r\n]/.test(n)&&this.top.findWrapping(a.linebreakReplacement.create())){let e=n.split(/\r?\n|\r/)
;for(let n=0
;n<e.length;n++)n&&this.insertNode(a.linebreakReplacement.create(),t,!0),e[n]&&this.insertNode(a.text(e[n]),t,!/\S/.test(e[n]));
n=``
}else n=n.replace(/\r?\n|\r/g,` `);
n&&this.insertNode(a.text(n),t,!/\S/.test(n)),this.findInText(e)
}else this.findInside(e)
}
addElement(e,t,n){let r=this.localPreserveWS
,i=this.top
;(e.tagName==`PRE`||/pre/.test(e.style&&e.style.whiteSpace))&&(this.localPreserveWS=!0);
let a=e.nodeName.toLowerCase()
,o
;nt.hasOwnProperty(a)&&this.parser.normalizeLists&&function(e){for(let t=e.firstChild
,n=null
;t;t=t.nextSibling){let e=t.nodeType==1?t.nodeName.toLowerCase():null
;e&&nt.hasOwnProperty(e)&&n?(n.appendChild(t),t=n):e==`li`?n=t:e&&(n=null)
}}(e);
let s=this.options.ruleFromNode&&this.options.ruleFromNode(e)||(o=this.parser.matchTag(e,this,n))
;e:if(s?s.ignore:tt.hasOwnProperty(a))this.findInside(e),this.ignoreFallback(e,t);
else if(!s||s.skip||s.closeParent){s&&s.closeParent?this.open=Math.max(0,this.open-1):s&&s.skip.nodeType&&(e=s.skip);
let n
,r=this.needsBlock
;if(et.hasOwnProperty(a))i.content.length&&i.content[0].isInline&&this.open&&(this.open--,i=this.top),n=!0,i.type||(this.needsBlock=!0);
else if(!e.firstChild){this.leafFallback(e,t);
break e}let o=s&&s.skip?t:this.readStyles(e,t)
;o&&this.addAll(e,o),n&&this.sync(i),this.needsBlock=r
}else{let n=this.readStyles(e,t)
;n&&this.addElementByRule(e,s,n,s.consuming===!1?o:void 0)
}this.localPreserveWS=r
}
leafFallback(e,t){e.nodeName==`BR`&&this.top.type&&this.top.type.inlineContent&&this.addTextNode(e.ownerDocument.createTextNode(`
`),t)
}
ignoreFallback(e,t){e.nodeName!=`BR`||this.top.type&&this.top.type.inlineContent||this.findPlace(this.parser.schema.text(`-`),t,!0)
}
readStyles(e,t){let n=e.style
;if(n&&n.length)for(let e=0
;e<this.parser.matchedStyles.length;e++){let r=this.parser.matchedStyles[e]
,i=n.getPropertyValue(r)
;if(i)for(let e
;;){let n=this.parser.matchStyle(r,i,this,e)
;if(!n)break;if(n.ignore)return null;if(t=n.clearMark?t.filter(e=>!n.clearMark(e)):t.concat(this.parser.schema.marks[n.mark].create(n.attrs)),n.consuming===!1)e=n;
else break}}return t}
addElementByRule(e,t,n,r){let i
,a
;if(t.node){if((a=this.parser.schema.nodes[t.node]).isLeaf)this.insertNode(a.create(t.attrs),n,e.nodeName==`BR`)||this.leafFallback(e,n);
else{let e=this.enter(a,t.attrs||null,n,t.preserveWhitespace)
;e&&(i=!0,n=e)
}}else{let e=this.parser.schema.marks[t.mark]
;n=n.concat(e.create(t.attrs))
}let o=this.top
;if(a&&a.isLeaf)this.findInside(e);
else if(r)this.addElement(e,n,r);
else if(t.getContent)this.findInside(e),t.getContent(e,this.parser.schema).forEach(e=>this.insertNode(e,n,!1));
else{let r=e
;typeof t.contentElement==`string`?r=e.querySelector(t.contentElement):typeof t.contentElement==`function`?r=t.contentElement(e):t.contentElement&&(r=t.contentElement),this.findAround(e,r,!0),this.addAll(r,n),this.findAround(e,r,!1)
}i&&this.sync(o)&&this.open--
}
addAll(e,t,n,r){let i=n||0
;for(let a=n?e.childNodes[n]:e.firstChild
,o=r==null?null:e.childNodes[r]
;a!=o;a=a.nextSibling,++i)this.findAtPoint(e,i),this.addDOM(a,t);
this.findAtPoint(e,i)
}
findPlace(e,t,n){let r
,i
;for(let t=this.open
,a=0
;t>=0;t--){let o=this.nodes[t]
,s=o.findWrapping(e)
;if(s&&(!r||r.length>s.length+a)&&(r=s,i=o,!s.length))break;if(o.solid){if(n)break;a+=2
}}if(!r)return null;this.sync(i);
for(let e=0
;e<r.length;e++)t=this.enterInner(r[e],null,t,!1);
return t}
insertNode(e,t,n){if(e.isInline&&this.needsBlock&&!this.top.type){let e=this.textblockFromContext()
;e&&(t=this.enterInner(e,null,t))
}let r=this.findPlace(e,t,n)
;if(r){this.closeExtra();
let t=this.top
;t.match&&=t.match.matchType(e.type);
let n=h.none
;for(let i
 of r.concat(e.marks))(t.type?t.type.allowsMarkType(i.type):dt(i.type,e.type))&&(n=i.addToSet(n));
return t.content.push(e.mark(n)),!0}return!1}
enter(e,t,n,r){let i=this.findPlace(e.create(t),n,!1)
;return i&&=this.enterInner(e,t,n,!0,r)}
enterInner(e,t,n,r=!1,i){this.closeExtra();
let a=this.top
;a.match=a.match&&a.match.matchType(e);
let o=ot(e,i,a.options)
;a.options&at&&a.content.length==0&&(o|=at);
let s=h.none
;return n=n.filter(t=>!(a.type?a.type.allowsMarkType(t.type):dt(t.type,e))||(s=t.addToSet(s),!1)),this.nodes.push(new st(e,t,s,r,null,o)),this.open++,n}
closeExtra(e=!1){let t=this.nodes.length-1
;if(t>this.open){for(;t>this.open;t--)this.nodes[t-1].content.push(this.nodes[t].finish(e));
this.nodes.length=this.open+1
}}
finish(){return this.open=0,this.closeExtra(this.isOpen),this.nodes[0].finish(!!(this.isOpen||this.options.topOpen))}
sync(e){for(let t=this.open
;t>=0;t--)if(this.nodes[t]==e)return this.open=t,!0;else this.localPreserveWS&&(this.nodes[t].options|=rt);
return!1}
get currentPos(){this.closeExtra();
let e=0
;for(let t=this.open
;t>=0;t--){let n=this.nodes[t].content
;for(let t=n.length-1
;t>=0;t--)e+=n[t].nodeSize;
t&&e++
}return e}
findAtPoint(e,t){if(this.find)for(let n=0
;n<this.find.length;n++)this.find[n].node==e&&this.find[n].offset==t&&(this.find[n].pos=this.currentPos)
}
findInside(e){if(this.find)for(let t=0
;t<this.find.length;t++)this.find[t].pos==null&&e.nodeType==1&&e.contains(this.find[t].node)&&(this.find[t].pos=this.currentPos)
}
findAround(e,t,n){if(e!=t&&this.find)for(let r=0
;r<this.find.length;r++)this.find[r].pos==null&&e.nodeType==1&&e.contains(this.find[r].node)&&t.compareDocumentPosition(this.find[r].node)&(n?2:4)&&(this.find[r].pos=this.currentPos)
}
findInText(e){if(this.find)for(let t=0
;t<this.find.length;t++)this.find[t].node==e&&(this.find[t].pos=this.currentPos-(e.nodeValue.length-this.find[t].offset))
}
matchesContext(e){if(e.indexOf(`|`)>-1)return e.split(/\s*\|\s*/).some(this.matchesContext,this);let t=e.split(`/`)
,n=this.options.context
,r=!this.isOpen&&(!n||n.parent.type==this.nodes[0].type)
,i=-(n?n.depth+1:0)+ +!r
,a=(e,o)=>{for(;e>=0;e--){let s=t[e]
;if(s==``){if(e==t.length-1||e==0)continue;for(;o>=i;o--)if(a(e-1,o))return!0;return!1}{let e=o>0||o==0&&r?this.nodes[o].type:n&&o>=i?n.node(o-i).type:null
;if(!e||e.name!=s&&!e.isInGroup(s))return!1;o--
}}return!0}
;return a(t.length-1,this.open)}
textblockFromContext(){let e=this.options.context
;if(e)for(let t=e.depth
;t>=0;t--){let n=e.node(t).contentMatchAt(e.indexAfter(t)).defaultType
;if(n&&n.isTextblock&&n.defaultAttrs)return n}for(let e
 in this.parser.schema.nodes){let t=this.parser.schema.nodes[e]
;if(t.isTextblock&&t.defaultAttrs)return t}}
}
;function lt(e,t){return(e.matches||e.msMatchesSelector||e.webkitMatchesSelector||e.mozMatchesSelector).call(e,t)}
function ut(e){let t={}
;for(let n
 in e)t[n]=e[n];
return t}
function dt(e,t){let n=t.schema.nodes
;for(let r
 in n){let i=n[r]
;if(!i.allowsMarkType(e))continue;let a=[]
,o=e=>{a.push(e);
for(let n=0
;n<e.edgeCount;n++){let{type:r,next:i}=e.edge(n)
;if(r==t||a.indexOf(i)<0&&o(i))return!0}}
;if(o(i.contentMatch))return!0}}
var ft=class e{constructor(e,t){this.nodes=e,this.marks=t
}
serializeFragment(e,t={},n){n||=mt(t).createDocumentFragment();
let r=n
,i=[]
;return e.forEach(e=>{if(i.length||e.marks.length){let n=0
,a=0
;for(;n<i.length&&a<e.marks.length;){let t=e.marks[a]
;if(!this.marks[t.type.name])a++;
else{if(!t.eq(i[n][0])||t.type.spec.spanning===!1)break;n++,a++
}}for(;n<i.length;)r=i.pop()[1];
for(;a<e.marks.length;){let n=e.marks[a++]
,o=this.serializeMark(n,e.isInline,t)
;o&&(i.push([n,r]),r.appendChild(o.dom),r=o.contentDOM||o.dom)
}}r.appendChild(this.serializeNodeInner(e,t))
}),n}
serializeNodeInner(e,t){if(e.isText)return mt(t).createTextNode(e.text);let{dom:n,contentDOM:r}=gt(mt(t),this.nodes[e.type.name](e),null,e.attrs)
;if(r){if(e.isLeaf)throw RangeError(`Content hole not allowed in a leaf node spec`);this.serializeFragment(e.content,t,r)
}return n}
serializeNode(e,t={}){let n=this.serializeNodeInner(e,t)
;for(let r=e.marks.length-1
;r>=0;r--){let i=this.serializeMark(e.marks[r],e.isInline,t)
;i&&((i.contentDOM||i.dom).appendChild(n),n=i.dom)
}return n}
serializeMark(e,t,n={}){let r=this.marks[e.type.name]
;return r&&gt(mt(n),r(e,t),null,e.attrs)}
static renderSpec(e,t,n=null,r){return typeof t==`string`?{dom:e.createTextNode(t)}:gt(e,t,n,r)}
static fromSchema(t){return t.cached.domSerializer||(t.cached.domSerializer=new e(this.nodesFromSchema(t),this.marksFromSchema(t)))}
static nodesFromSchema(e){let t=pt(e.nodes)
;return t.text||=e=>e.text,t}
static marksFromSchema(e){return pt(e.marks)}
}
;function pt(e){let t={}
;for(let n
 in e){let r=e[n].spec.toDOM
;r&&(t[n]=r)
}return t}
function mt(e){return e.document||window.document}
var ht=new WeakMap
;function gt(e,t,n,r){var i
;if(t.nodeType==1)return{dom:t};if(t.dom&&t.dom.nodeType==1)return t;let a=t[0]
,o
;if(typeof a!=`string`)throw RangeError(`Invalid array passed to renderSpec`);if(r&&(o=((i=ht.get(r))===void 0&&ht.set(r,i=function(e){let t=null
;function n(e){if(e&&typeof e==`object`){if(Array.isArray(e)){if(typeof e[0]==`string`)(t||=[]).push(e);
else for(let t=0
;t<e.length;t++)n(e[t])
}else for(let t
 in e)n(e[t])
}}
return n(e),t}(r)),i))&&o.indexOf(t)>-1)throw RangeError(`Using an array from an attribute object as a DOM spec. This may be an attempted cross site scripting attack.`);let s=a.indexOf(` `)
;s>0&&(n=a.slice(0,s),a=a.slice(s+1));
let c
,l=n?e.createElementNS(n,a):e.createElement(a)
,u=t[1]
,d=1
;if(u&&typeof u==`object`&&u.nodeType==null&&!Array.isArray(u)){d=2;
for(let e
 in u)if(u[e]!=null){let t=e.indexOf(` `)
;t>0?l.setAttributeNS(e.slice(0,t),e.slice(t+1),u[e]):e==`style`&&l.style?l.style.cssText=u[e]:l.setAttribute(e,u[e])
}}for(let i=d
;i<t.length;i++){let a=t[i]
;if(a===0){if(i<t.length-1||i>d)throw RangeError(`Content hole must be the only child of its parent node`);return{dom:l,contentDOM:l}}if(typeof a==`string`)l.appendChild(e.createTextNode(a));
else{let{dom:t,contentDOM:i}=gt(e,a,n,r)
;if(l.appendChild(t),i){if(c)throw RangeError(`Multiple content holes`);c=i
}}}return{dom:l,contentDOM:c}}
var _t=65535
,vt=2**16
;function yt(e,t){return e+t*vt}
function bt(e){return e&_t}
var xt=1
,St=2
,Ct=4
,wt=8
,Tt=class{constructor(e,t,n){this.pos=e,this.delInfo=t,this.recover=n
}
get deleted(){return(this.delInfo&wt)>0}
get deletedBefore(){return(this.delInfo&5)>0}
get deletedAfter(){return(this.delInfo&6)>0}
get deletedAcross(){return(this.delInfo&Ct)>0}
}
,Et=class e{constructor(t,n=!1){if(this.ranges=t,this.inverted=n,!t.length&&e.empty)return e.empty}
recover(e){let t=0
,n=bt(e)
;if(!this.inverted)for(let e=0
;e<n;e++)t+=this.ranges[e*3+2]-this.ranges[e*3+1];
return this.ranges[n*3]+t+(e-(e&_t))/vt}
mapResult(e,t=1){return this._map(e,t,!1)}
map(e,t=1){return this._map(e,t,!0)}
_map(e,t,n){let r=0
,i=this.inverted?2:1
,a=this.inverted?1:2
;for(let o=0
;o<this.ranges.length;o+=3){let s=this.ranges[o]-(this.inverted?r:0)
;if(s>e)break;let c=this.ranges[o+i]
,l=this.ranges[o+a]
,u=s+c
;if(e<=u){let i=c?e==s?-1:e==u?1:t:t
,a=s+r+(i<0?0:l)
;if(n)return a;let d=e==(t<0?s:u)?null:yt(o/3,e-s)
,f=0
;return c&&(f|=e==s?St:e==u?xt:Ct,t<0?e!=s:e!=u)&&(f|=wt),new Tt(a,f,d)}r+=l-c
}return n?e+r:new Tt(e+r,0,null)}
touches(e,t){let n=0
,r=bt(t)
,i=this.inverted?2:1
,a=this.inverted?1:2
;for(let t=0
;t<this.ranges.length;t+=3){let o=this.ranges[t]-(this.inverted?n:0)
;if(o>e)break;let s=this.ranges[t+i]
;if(e<=o+s&&t==r*3)return!0;n+=this.ranges[t+a]-s
}return!1}
forEach(e){let t=this.inverted?2:1
,n=this.inverted?1:2
;for(let r=0
,i=0
;r<this.ranges.length;r+=3){let a=this.ranges[r]
,o=a-(this.inverted?i:0)
,s=a+(this.inverted?0:i)
,c=this.ranges[r+t]
,l=this.ranges[r+n]
;e(o,o+c,s,s+l),i+=l-c
}}
invert(){return new e(this.ranges,!this.inverted)}
compose(t){if(!this.ranges.length)return t;if(!t.ranges.length)return this;let n=new en(this)
,r=new en(t)
,i=[]
;for(;;){if(n.fromA==1e9&&r.fromA==1e9)return new e(i);let t
,a
,o
,s
;for(n.fromB<r.fromA?({fromA:t,del:o,ins:s}=n,a=n.fromB+s,n.next()):({del:o,ins:s}=r,t=r.fromA-n.off,a=r.fromA+o,r.next());;)if(n.fromB<r.fromA&&n.fromB<a){let e=Math.min(n.fromB+n.ins,a)-n.fromB
;o+=n.del-e,s+=n.ins-e,a=Math.max(a,n.fromB+n.ins),n.next()
}else if(r.fromA<a){let e=Math.min(r.fromA+r.del,a)-r.fromA
;o+=r.del-e,s+=r.ins-e,a=Math.max(a,r.fromA+r.del),r.next()
}else break;i.push(t,o,s)
}}
toString(){return(this.inverted?`-`:``)+JSON.stringify(this.ranges)}
static offset(t){return t==0?e.empty:new e(t<0?[0,-t,0]:[0,0,t])}
}
;Et.empty=new Et([]);
var en=class{constructor(e){this.fromA=-1,this.fromB=-1,this.del=0,this.ins=0,this.off=0,this.i=0,this.ranges=e.ranges,this.inverted=e.inverted,this.next()
}
next(){return this.off+=this.ins-this.del,this.i==this.ranges.length?(this.fromA=this.fromB=1e9,this.ins=this.del=0):this.inverted?(this.fromB=this.ranges[this.i++],this.ins=this.ranges[this.i++],this.del=this.ranges[this.i++],this.fromA=this.fromB-this.off):(this.fromA=this.ranges[this.i++],this.del=this.ranges[this.i++],this.ins=this.ranges[this.i++],this.fromB=this.fromA+this.off),this}
}
,tn=class e{constructor(e,t,n=0,r=e?e.length:0){this.mirror=t,this.from=n,this.to=r,this._maps=e||[],this.ownData=!(e||t)
}
get maps(){return this._maps}
slice(t=0,n=this.maps.length){return new e(this._maps,this.mirror,t,n)}
appendMap(e,t){this.ownData||=(this._maps=this._maps.slice(),this.mirror=this.mirror&&this.mirror.slice(),!0),this.to=this._maps.push(e),t!=null&&this.setMirror(this._maps.length-1,t)
}
appendMapping(e){for(let t=e.from
,n=this._maps.length
;t<e.to;t++){let r=e.getMirror(t)
;r!=null&&(r=r<t&&r>=e.from?n+(r-e.from):void 0),this.appendMap(e._maps[t],r)
}}
getMirror(e){if(this.mirror){for(let t=0
;t<this.mirror.length;t++)if(this.mirror[t]==e)return this.mirror[t+(t%2?-1:1)]}}
setMirror(e,t){this.mirror||=[],this.mirror.push(e,t)
}
appendMappingInverted(e){for(let t=e.to-1
,n=this._maps.length+(e.to-e.from)
;t>=e.from;t--){let r=e.getMirror(t)
;r!=null&&(r=r>t&&r<e.to?n-(r-e.from)-1:void 0),this.appendMap(e._maps[t].invert(),r)
}}
invert(){let t=new e
;return t.appendMappingInverted(this),t}
map(e,t=1){if(this.mirror)return this._map(e,t,!0);for(let n=this.from
;n<this.to;n++)e=this._maps[n].map(e,t);
return e}
mapResult(e,t=1){return this._map(e,t,!1)}
_map(e,t,n){let r=0
;for(let n=this.from
;n<this.to;n++){let i=this._maps[n].mapResult(e,t)
;if(i.recover!=null){let t=this.getMirror(n)
;if(t!=null&&t>n&&t<this.to){n=t,e=this._maps[t].recover(i.recover);
continue}}r|=i.delInfo,e=i.pos
}return n?e:new Tt(e,r,null)}
}
,nn=Object.create(null)
,M=class{getMap(){return Et.empty}
touchedMap(){return this.getMap()}
merge(e){return null}
static fromJSON(e,t){if(!t||!t.stepType)throw RangeError(`Invalid input for Step.fromJSON`);let n=nn[t.stepType]
;if(!n)throw RangeError(`No step type ${t.stepType} defined`);return n.fromJSON(e,t)}
static jsonID(e,t){if(e in nn)throw RangeError(`Duplicate use of step JSON ID `+e);return nn[e]=t,t.prototype.jsonID=e,t}
}
,N=class e{constructor(e,t){this.doc=e,this.failed=t
}
static ok(t){return new e(t,null)}
static fail(t){return new e(null,t)}
static fromReplace(t,n,r,i){try{return e.ok(t.replace(n,r,i))}catch(t){if(t instanceof g)return e.fail(t.message);throw t}}
}
;function rn(e,t,n){let r=[]
;for(let i=0
;i<e.childCount;i++){let a=e.child(i)
;a.content.size&&(a=a.copy(rn(a.content,t,a))),a.isInline&&(a=t(a,n,i)),r.push(a)
}return d.fromArray(r)}
var an=class e extends M{constructor(e,t,n){super(),this.from=e,this.to=t,this.mark=n
}
apply(e){let t=e.slice(this.from,this.to)
,n=e.resolve(this.from)
,r=n.node(n.sharedDepth(this.to))
,i=new _(rn(t.content,(e,t)=>!e.isAtom||!t.type.allowsMarkType(this.mark.type)?e:e.mark(this.mark.addToSet(e.marks)),r),t.openStart,t.openEnd)
;return N.fromReplace(e,this.from,this.to,i)}
touchedMap(){let e=this.to-this.from
;return new Et([this.from,e,e])}
invert(t){let n=[]
;return t.nodesBetween(this.from,this.to,(t,r)=>{if(t.isInline&&t.isAtom){let i=this.mark.addToSet(t.marks)
;if(!h.sameSet(i,t.marks)){let a=Math.max(this.from,r)
,o=Math.min(this.to,r+t.nodeSize)
;sn(on,a,o,this.mark,n);
for(let r
 of t.marks)r.isInSet(i)||sn(e,a,o,r,n)
}}}),n.length==1?n[0]:new cn(n)}
map(t){let n=t.map(this.from,1)
,r=t.map(this.to,-1)
;return n>=r?null:new e(n,r,this.mark)}
merge(t){return t instanceof e&&t.mark.eq(this.mark)&&this.from<=t.to&&this.to>=t.from?new e(Math.min(this.from,t.from),Math.max(this.to,t.to),this.mark):null}
toJSON(){return{stepType:`addMark`,mark:this.mark.toJSON(),from:this.from,to:this.to}}
static fromJSON(t,n){if(typeof n.from!=`number`||typeof n.to!=`number`)throw RangeError(`Invalid input for AddMarkStep.fromJSON`);return new e(n.from,n.to,t.markFromJSON(n.mark))}
}
;M.jsonID(`addMark`,an);
var on=class e extends M{constructor(e,t,n){super(),this.from=e,this.to=t,this.mark=n
}
apply(e){let t=e.slice(this.from,this.to)
,n=new _(rn(t.content,e=>e.mark(this.mark.removeFromSet(e.marks)),e),t.openStart,t.openEnd)
;return N.fromReplace(e,this.from,this.to,n)}
touchedMap(){let e=this.to-this.from
;return new Et([this.from,e,e])}
invert(e){let t=[]
;return e.nodesBetween(this.from,this.to,(e,n)=>{e.isInline&&e.isAtom&&this.mark.isInSet(e.marks)&&sn(an,Math.max(this.from,n),Math.min(this.to,n+e.nodeSize),this.mark,t)
}),t.length==1?t[0]:new cn(t)}
map(t){let n=t.map(this.from,1)
,r=t.map(this.to,-1)
;return n>=r?null:new e(n,r,this.mark)}
merge(t){return t instanceof e&&t.mark.eq(this.mark)&&this.from<=t.to&&this.to>=t.from?new e(Math.min(this.from,t.from),Math.max(this.to,t.to),this.mark):null}
toJSON(){return{stepType:`removeMark`,mark:this.mark.toJSON(),from:this.from,to:this.to}}
static fromJSON(t,n){if(typeof n.from!=`number`||typeof n.to!=`number`)throw RangeError(`Invalid input for RemoveMarkStep.fromJSON`);return new e(n.from,n.to,t.markFromJSON(n.mark))}
}
;M.jsonID(`removeMark`,on);
function sn(e,t,n,r,i){let a=i.length?i[i.length-1]:null
;a&&a instanceof e&&a.to==t&&a.mark.eq(r)?i[i.length-1]=new e(a.from,n,r):i.push(new e(t,n,r))
}
var cn=class e extends M{constructor(e){super(),this.steps=e
}
apply(e){for(let t
 of this.steps){let n=t.apply(e)
;if(!n.doc)return n;e=n.doc
}return new N(e,null)}
touchedMap(){return this.steps.reduce((e,t)=>e.compose(t.touchedMap()),Et.empty)}
invert(t){let n=[]
;for(let r
 of this.steps){let i=r.invert(t)
;i instanceof e?i.steps.forEach(e=>n.push(e)):n.push(i)
}return new e(n)}
map(t){let n=[]
;for(let e
 of this.steps){let r=e.map(t)
;r&&n.push(r)
}return n.length?new e(n):null}
toJSON(){return{stepType:`markSet`,steps:this.steps.map(e=>e.toJSON())}}
static fromJSON(t,n){if(!Array.isArray(n.steps)||!n.steps.every(e=>e.stepType==`addMark`||e.stepType==`removeMark`))throw RangeError(`Invalid JSON for MarkSetStep`);return new e(n.steps.map(e=>M.fromJSON(t,e)))}
}
;M.jsonID(`markSet`,cn);
var ln=class e extends M{constructor(e,t){super(),this.pos=e,this.mark=t
}
apply(e){let t=e.nodeAt(this.pos)
;if(!t)return N.fail(`No node at mark step's position`);let n=t.type.create(t.attrs,null,this.mark.addToSet(t.marks))
;return N.fromReplace(e,this.pos,this.pos+1,new _(d.from(n),0,+!n.isLeaf))}
touchedMap(){return new Et([this.pos,1,1])}
invert(t){let n=t.nodeAt(this.pos)
;if(n){let t=this.mark.addToSet(n.marks)
;if(t.length==n.marks.length){for(let r=0
;r<n.marks.length;r++)if(!n.marks[r].isInSet(t))return new e(this.pos,n.marks[r]);return new e(this.pos,this.mark)}}return new un(this.pos,this.mark)}
map(t){let n=t.mapResult(this.pos,1)
;return n.deletedAfter?null:new e(n.pos,this.mark)}
toJSON(){return{stepType:`addNodeMark`,pos:this.pos,mark:this.mark.toJSON()}}
static fromJSON(t,n){if(typeof n.pos!=`number`)throw RangeError(`Invalid input for AddNodeMarkStep.fromJSON`);return new e(n.pos,t.markFromJSON(n.mark))}
}
;M.jsonID(`addNodeMark`,ln);
var un=class e extends M{constructor(e,t){super(),this.pos=e,this.mark=t
}
apply(e){let t=e.nodeAt(this.pos)
;if(!t)return N.fail(`No node at mark step's position`);let n=t.type.create(t.attrs,null,this.mark.removeFromSet(t.marks))
;return N.fromReplace(e,this.pos,this.pos+1,new _(d.from(n),0,+!n.isLeaf))}
touchedMap(){return new Et([this.pos,1,1])}
invert(e){let t=e.nodeAt(this.pos)
;return!t||!this.mark.isInSet(t.marks)?this:new ln(this.pos,this.mark)}
map(t){let n=t.mapResult(this.pos,1)
;return n.deletedAfter?null:new e(n.pos,this.mark)}
toJSON(){return{stepType:`removeNodeMark`,pos:this.pos,mark:this.mark.toJSON()}}
static fromJSON(t,n){if(typeof n.pos!=`number`)throw RangeError(`Invalid input for RemoveNodeMarkStep.fromJSON`);return new e(n.pos,t.markFromJSON(n.mark))}
}
;M.jsonID(`removeNodeMark`,un);
var dn=class e extends M{constructor(e,t,n,r=!1){super(),this.from=e,this.to=t,this.slice=n,this.structure=r
}
apply(e){return this.structure&&pn(e,this.from,this.to)?N.fail(`Structure replace would overwrite content`):N.fromReplace(e,this.from,this.to,this.slice)}
getMap(){return new Et([this.from,this.to-this.from,this.slice.size])}
invert(t){return new e(this.from,this.from+this.slice.size,t.slice(this.from,this.to))}
map(t){let n=t.mapResult(this.to,-1)
,r=this.from==this.to&&e.MAP_BIAS<0?n:t.mapResult(this.from,1)
;return r.deletedAcross&&n.deletedAcross?null:new e(r.pos,Math.max(r.pos,n.pos),this.slice,this.structure)}
merge(t){if(!(t instanceof e)||t.structure||this.structure)return null;if(this.from+this.slice.size==t.from&&!this.slice.openEnd&&!t.slice.openStart){let n=this.slice.size+t.slice.size==0?_.empty:new _(this.slice.content.append(t.slice.content),this.slice.openStart,t.slice.openEnd)
;return new e(this.from,this.to+(t.to-t.from),n,this.structure)}if(t.to==this.from&&!this.slice.openStart&&!t.slice.openEnd){let n=this.slice.size+t.slice.size==0?_.empty:new _(t.slice.content.append(this.slice.content),t.slice.openStart,this.slice.openEnd)
;return new e(t.from,this.to,n,this.structure)}return null}
toJSON(){let e={stepType:`replace`,from:this.from,to:this.to}
;return this.slice.size&&(e.slice=this.slice.toJSON()),this.structure&&(e.structure=!0),e}
static fromJSON(t,n){if(typeof n.from!=`number`||typeof n.to!=`number`)throw RangeError(`Invalid input for ReplaceStep.fromJSON`);return new e(n.from,n.to,_.fromJSON(t,n.slice),!!n.structure)}
}
;dn.MAP_BIAS=1,M.jsonID(`replace`,dn);
var fn=class e extends M{constructor(e,t,n,r,i,a,o=!1){super(),this.from=e,this.to=t,this.gapFrom=n,this.gapTo=r,this.slice=i,this.insert=a,this.structure=o
}
apply(e){if(this.structure&&(pn(e,this.from,this.gapFrom)||pn(e,this.gapTo,this.to)))return N.fail(`Structure gap-replace would overwrite content`);let t=e.slice(this.gapFrom,this.gapTo)
;if(t.openStart||t.openEnd)return N.fail(`Gap is not a flat range`);let n=this.slice.insertAt(this.insert,t.content)
;return n?N.fromReplace(e,this.from,this.to,n):N.fail(`Content does not fit in gap`)}
getMap(){return new Et([this.from,this.gapFrom-this.from,this.insert,this.gapTo,this.to-this.gapTo,this.slice.size-this.insert])}
invert(t){let n=this.gapTo-this.gapFrom
;return new e(this.from,this.from+this.slice.size+n,this.from+this.insert,this.from+this.insert+n,t.slice(this.from,this.to).removeBetween(this.gapFrom-this.from,this.gapTo-this.from),this.gapFrom-this.from,this.structure)}
map(t){let n=t.mapResult(this.from,1)
,r=t.mapResult(this.to,-1)
,i=this.from==this.gapFrom?n.pos:t.map(this.gapFrom,-1)
,a=this.to==this.gapTo?r.pos:t.map(this.gapTo,1)
;return n.deletedAcross&&r.deletedAcross||i<n.pos||a>r.pos||i>a?null:new e(n.pos,r.pos,i,a,this.slice,this.insert,this.structure)}
toJSON(){let e={stepType:`replaceAround`,from:this.from,to:this.to,gapFrom:this.gapFrom,gapTo:this.gapTo,insert:this.insert}
;return this.slice.size&&(e.slice=this.slice.toJSON()),this.structure&&(e.structure=!0),e}
static fromJSON(t,n){if(typeof n.from!=`number`||typeof n.to!=`number`||typeof n.gapFrom!=`number`||typeof n.gapTo!=`number`||typeof n.insert!=`number`)throw RangeError(`Invalid input for ReplaceAroundStep.fromJSON`);return new e(n.from,n.to,n.gapFrom,n.gapTo,_.fromJSON(t,n.slice),n.insert,!!n.structure)}
}
;M.jsonID(`replaceAround`,fn);
function pn(e,t,n){let r=e.resolve(t)
,i=n-t
,a=r.depth
;for(;i>0&&a>0&&r.indexAfter(a)==r.node(a).childCount;)a--,i--;
if(i>0){let e=r.node(a).maybeChild(r.indexAfter(a))
;for(;i>0;){if(!e||e.isLeaf)return!0;e=e.firstChild,i--
}}return!1}
function mn(e,t,n,r=n.contentMatch,i=!0){let a=e.doc.nodeAt(t)
,o=[]
,s=t+1
;for(let t=0
;t<a.childCount;t++){let c=a.child(t)
,l=s+c.nodeSize
,u=r.matchType(c.type)
;if(!u)o.push(new dn(s,l,_.empty));
else{r=u;
for(let t=0
;t<c.marks.length;t++)n.allowsMarkType(c.marks[t].type)||e.step(new on(s,l,c.marks[t]));
if(i&&c.isText&&n.whitespace!=`pre`){let e
,t=/\r?\n|\r/g
,r
;for(;e=t.exec(c.text);)r||=new _(d.from(n.schema.text(` `,n.allowedMarks(c.marks))),0,0),o.push(new dn(s+e.index,s+e.index+e[0].length,r))
}}s=l
}if(!r.validEnd){let t=r.fillBefore(d.empty,!0)
;e.replace(s,s,new _(t,0,0))
}for(let t=o.length-1
;t>=0;t--)e.step(o[t])
}
function hn(e,t,n){return(t==0||e.canReplace(t,e.childCount))&&(n==e.childCount||e.canReplace(0,n))}
function gn(e){let t=e.parent.content.cutByIndex(e.startIndex,e.endIndex)
;for(let n=e.depth
,r=0
,i=0
;;--n){let a=e.$from.node(n)
,o=e.$from.index(n)+r
,s=e.$to.indexAfter(n)-i
;if(n<e.depth&&a.canReplace(o,s,t))return n;if(n==0||a.type.spec.isolating||!hn(a,o,s))break;o&&(r=1),s<a.childCount&&(i=1)
}return null}
function _n(e,t,n=null,r=e){let i=function(e,t){let{parent:n,startIndex:r,endIndex:i}=e
,a=n.contentMatchAt(r).findWrapping(t)
;if(!a)return null;let o=a.length?a[0]:t
;return n.canReplaceWith(r,i,o)?a:null}(e,t)
,a=i&&function(e,t){let{parent:n,startIndex:r,endIndex:i}=e
,a=n.child(r)
,o=t.contentMatch.findWrapping(a.type)
;if(!o)return null;let s=(o.length?o[o.length-1]:t).contentMatch
;for(let e=r
;s&&e<i;e++)s=s.matchType(n.child(e).type);
return!s||!s.validEnd?null:o}(r,t)
;return a?i.map(vn).concat({type:t,attrs:n}).concat(a.map(vn)):null}
function vn(e){return{type:e,attrs:null}}
function yn(e,t,n,r){t.forEach((i,a)=>{if(i.isText){let o
,s=/[\r\n]/g
;for(;o=s.exec(i.text);){let i=e.mapping.slice(r).map(n+1+a+o.index)
;e.replaceWith(i,i+1,t.type.schema.linebreakReplacement.create())
}}})
}
function bn(e,t,n,r){t.forEach((i,a)=>{if(i.type==i.type.schema.linebreakReplacement){let i=e.mapping.slice(r).map(n+1+a)
;e.replaceWith(i,i+1,t.type.schema.text(`
`))
}})
}
function xn(e,t,n=1,r){let i=e.resolve(t)
,a=i.depth-n
,o=r&&r[r.length-1]||i.parent
;if(a<0||i.parent.type.spec.isolating||!i.parent.canReplace(i.index(),i.parent.childCount)||!o.type.validContent(i.parent.content.cutByIndex(i.index(),i.parent.childCount)))return!1;for(let e=i.depth-1
,t=n-2
;e>a;e--,t--){let n=i.node(e)
,a=i.index(e)
;if(n.type.spec.isolating)return!1;let o=n.content.cutByIndex(a,n.childCount)
,s=r&&r[t+1]
;s&&(o=o.replaceChild(0,s.type.create(s.attrs)));
let c=r&&r[t]||n
;if(!n.canReplace(a+1,n.childCount)||!c.type.validContent(o))return!1}let s=i.indexAfter(a)
,c=r&&r[0]
;return i.node(a).canReplaceWith(s,s,c?c.type:i.node(a+1).type)}
function Sn(e,t,n=1,r){let i=e.doc.resolve(t)
,a=d.empty
,o=d.empty
;for(let e=i.depth
,t=i.depth-n
,s=n-1
;e>t;e--,s--){a=d.from(i.node(e).copy(a));
let t=r&&r[s]
;o=d.from(t?t.type.create(t.attrs,o):i.node(e).copy(o))
}e.step(new dn(t,t,new _(a.append(o),n,n),!0))
}
function Cn(e,t){let n=e.resolve(t)
,r=n.index()
;return function(e,t){return!!(e&&t&&!e.isLeaf&&function(e,t){t.content.size||e.type.compatibleContent(t.type);
let n=e.contentMatchAt(e.childCount)
,{linebreakReplacement:r}=e.type.schema
;for(let i=0
;i<t.childCount;i++){let a=t.child(i)
,o=a.type==r?e.type.schema.nodes.text:a.type
;if(!(n=n.matchType(o))||!e.type.allowsMarks(a.marks))return!1}return n.validEnd}(e,t))}(n.nodeBefore,n.nodeAfter)&&n.parent.canReplace(r,r+1)}
function wn(e,t,n=t,r=_.empty){if(t==n&&!r.size)return null;let i=e.resolve(t)
,a=e.resolve(n)
;return Tn(i,a,r)?new dn(t,n,r):new En(i,a,r).fit()}
function Tn(e,t,n){return!n.openStart&&!n.openEnd&&e.start()==t.start()&&e.parent.canReplace(e.index(),t.index(),n.content)}
var En=class{constructor(e,t,n){this.$from=e,this.$to=t,this.unplaced=n,this.frontier=[],this.placed=d.empty;
for(let t=0
;t<=e.depth;t++){let n=e.node(t)
;this.frontier.push({type:n.type,match:n.contentMatchAt(e.indexAfter(t))})
}for(let t=e.depth
;t>0;t--)this.placed=d.from(e.node(t).copy(this.placed))
}
get depth(){return this.frontier.length-1}
fit(){for(;this.unplaced.size;){let e=this.findFittable()
;e?this.placeNodes(e):this.openMore()||this.dropNode()
}let e=this.mustMoveInline()
,t=this.placed.size-this.depth-this.$from.depth
,n=this.$from
,r=this.close(e<0?this.$to:n.doc.resolve(e))
;if(!r)return null;let i=this.placed
,a=n.depth
,o=r.depth
;for(;a&&o&&i.childCount==1;)i=i.firstChild.content,a--,o--;
let s=new _(i,a,o)
;return e>-1?new fn(n.pos,e,this.$to.pos,this.$to.end(),s,t):s.size||n.pos!=this.$to.pos?new dn(n.pos,r.pos,s):null}
findFittable(){let e=this.unplaced.openStart
;for(let t=this.unplaced.content
,n=0
,r=this.unplaced.openEnd
;n<e;n++){let i=t.firstChild
;if(t.childCount>1&&(r=0),i.type.spec.isolating&&r<=n){e=n;
break}t=i.content
}for(let t=1
;t<=2;t++)for(let n=t==1?e:this.unplaced.openStart
;n>=0;n--){let e
,r=null
;n?(r=nr(this.unplaced.content,n-1).firstChild,e=r.content):e=this.unplaced.content;
let i=e.firstChild
;for(let e=this.depth
;e>=0;e--){let{type:a,match:o}=this.frontier[e]
,s
,c=null
;if(t==1&&(i?o.matchType(i.type)||(c=o.fillBefore(d.from(i),!1)):r&&a.compatibleContent(r.type)))return{sliceDepth:n,frontierDepth:e,parent:r,inject:c};if(t==2&&i&&(s=o.findWrapping(i.type)))return{sliceDepth:n,frontierDepth:e,parent:r,wrap:s};if(r&&o.matchType(r.type)||a.spec.isolating)break}}}
openMore(){let{content:e,openStart:t,openEnd:n}=this.unplaced
;return or(e,-1)<=t?!1:(this.unplaced.size>1&&or(e,1)>n&&n++,this.unplaced=new _(e,t+1,n),!0)}
dropNode(){let{content:e,openStart:t,openEnd:n}=this.unplaced
,r=nr(e,t)
;if(r.childCount<=1&&t>0){let i=e.size-t<=t+r.size
;this.unplaced=new _(er(e,t-1,1),t-1,i?t-1:n)
}else this.unplaced=new _(er(e,t,1),t,n)
}
placeNodes({sliceDepth:e,frontierDepth:t,parent:n,inject:r,wrap:i}){for(;this.depth>t;)this.closeFrontierNode();
if(i)for(let e=0
;e<i.length;e++)this.openFrontierNode(i[e]);
let a=this.unplaced
,o=n?n.content:a.content
,s=a.openStart-e
,c=0
,l=[]
,{match:u,type:f}=this.frontier[t]
;if(r){for(let e=0
;e<r.childCount;e++)l.push(r.child(e));
u=u.matchFragment(r)
}let p=o.size+e-(a.content.size-a.openEnd)
;for(;c<o.childCount;){let e=o.child(c)
,t=u.matchType(e.type)
;if(!t)break;(++c>1||s==0||e.content.size)&&(u=t,l.push(rr(e.mark(f.allowedMarks(e.marks)),c==1?s:0,c==o.childCount?p:-1)))
}let m=c==o.childCount
;m||(p=-1),this.placed=tr(this.placed,t,d.from(l)),this.frontier[t].match=u,m&&p<0&&n&&n.type==this.frontier[this.depth].type&&this.frontier.length>1&&this.closeFrontierNode();
for(let e=0
,t=l[l.length-1]
;t&&e<p;e++)this.frontier.push({type:t.type,match:t.contentMatchAt(t.childCount)}),t=t.lastChild;
this.unplaced=m?e==0?_.empty:new _(er(a.content,e-1,1),e-1,p<0?a.openEnd:e-1):new _(er(a.content,e,c),e,a.openEnd)
}
mustMoveInline(){if(!this.$to.parent.isTextblock)return-1;let e=this.frontier[this.depth]
,t
;if(!e.type.isTextblock||!ir(this.$to,this.$to.depth,e.type,e.match,!1)||this.$to.depth==this.depth&&(t=this.findCloseLevel(this.$to))&&t.depth==this.depth)return-1;let{depth:n}=this.$to
,r=this.$to.after(n)
;for(;n>1&&r==this.$to.end(--n);)++r;
return r}
findCloseLevel(e){e:for(let t=Math.min(this.depth,e.depth)
;t>=0;t--){let{match:n,type:r}=this.frontier[t]
,i=t<e.depth&&e.end(t+1)==e.pos+(e.depth-(t+1))
,a=ir(e,t,r,n,i)
;if(a){for(let n=t-1
;n>=0;n--){let{match:t,type:r}=this.frontier[n]
,i=ir(e,n,r,t,!0)
;if(!i||i.childCount)continue e}return{depth:t,fit:a,move:i?e.doc.resolve(e.after(t+1)):e}}}}
close(e){let t=this.findCloseLevel(e)
;if(!t)return null;for(;this.depth>t.depth;)this.closeFrontierNode();
t.fit.childCount&&(this.placed=tr(this.placed,t.depth,t.fit)),e=t.move;
for(let n=t.depth+1
;n<=e.depth;n++){let t=e.node(n)
,r=t.type.contentMatch.fillBefore(t.content,!0,e.index(n))
;this.openFrontierNode(t.type,t.attrs,r)
}return e}
openFrontierNode(e,t=null,n){let r=this.frontier[this.depth]
;r.match=r.match.matchType(e),this.placed=tr(this.placed,this.depth,d.from(e.create(t,n))),this.frontier.push({type:e,match:e.contentMatch})
}
closeFrontierNode(){let e=this.frontier.pop().match.fillBefore(d.empty,!0)
;e.childCount&&(this.placed=tr(this.placed,this.frontier.length,e))
}
}
;function er(e,t,n){return t==0?e.cutByIndex(n,e.childCount):e.replaceChild(0,e.firstChild.copy(er(e.firstChild.content,t-1,n)))}
function tr(e,t,n){return t==0?e.append(n):e.replaceChild(e.childCount-1,e.lastChild.copy(tr(e.lastChild.content,t-1,n)))}
function nr(e,t){for(let n=0
;n<t;n++)e=e.firstChild.content;
return e}
function rr(e,t,n){if(t<=0)return e;let r=e.content
;return t>1&&(r=r.replaceChild(0,rr(r.firstChild,t-1,r.childCount==1?n-1:0))),t>0&&(r=e.type.contentMatch.fillBefore(r).append(r),n<=0&&(r=r.append(e.type.contentMatch.matchFragment(r).fillBefore(d.empty,!0)))),e.copy(r)}
function ir(e,t,n,r,i){let a=e.node(t)
,o=i?e.indexAfter(t):e.index(t)
;if(o==a.childCount&&!n.compatibleContent(a.type))return null;let s=r.fillBefore(a.content,!0,o)
;return s&&!function(e,t,n){for(let r=n
;r<t.childCount;r++)if(!e.allowsMarks(t.child(r).marks))return!0;return!1}(n,a.content,o)?s:null}
function ar(e){return e.spec.defining||e.spec.definingForContent}
function or(e,t){for(let n=0
;;n++){let r=t<0?e.firstChild:e.lastChild
;if(!r||r.isAtom)return n;e=r.content
}}
function sr(e,t,n,r,i){if(t<n){let i=e.firstChild
;e=e.replaceChild(0,i.copy(sr(i.content,t+1,n,r,i)))
}if(t>r){let t=i.contentMatchAt(0)
,n=t.fillBefore(e).append(e)
;e=n.append(t.matchFragment(n).fillBefore(d.empty,!0))
}return e}
function cr(e,t){let n=[]
,r=Math.min(e.depth,t.depth)
;for(let i=r
;i>=0;i--){let r=e.start(i)
;if(r<e.pos-(e.depth-i)||t.end(i)>t.pos+(t.depth-i)||e.node(i).type.spec.isolating||t.node(i).type.spec.isolating)break;(r==t.start(i)||i==e.depth&&i==t.depth&&e.parent.inlineContent&&t.parent.inlineContent&&i&&t.start(i-1)==r-1)&&n.push(i)
}return n}
var lr=class e extends M{constructor(e,t,n){super(),this.pos=e,this.attr=t,this.value=n
}
apply(e){let t=e.nodeAt(this.pos)
;if(!t)return N.fail(`No node at attribute step's position`);let n=Object.create(null)
;for(let e
 in t.attrs)n[e]=t.attrs[e];
n[this.attr]=this.value;
try{t=t.type.create(n,null,t.marks)
}catch(e){if(!(e instanceof Se))throw e;return N.fail(e.message)}return N.fromReplace(e,this.pos,this.pos+1,new _(d.from(t),0,+!t.isLeaf))}
touchedMap(){return new Et([this.pos,1,1])}
invert(t){return new e(this.pos,this.attr,t.nodeAt(this.pos).attrs[this.attr])}
map(t){let n=t.mapResult(this.pos,1)
;return n.deletedAfter?null:new e(n.pos,this.attr,this.value)}
toJSON(){return{stepType:`attr`,pos:this.pos,attr:this.attr,value:this.value}}
static fromJSON(t,n){if(typeof n.pos!=`number`||typeof n.attr!=`string`)throw RangeError(`Invalid input for AttrStep.fromJSON`);return new e(n.pos,n.attr,n.value)}
}
;M.jsonID(`attr`,lr);
var ur=class e extends M{constructor(e,t){super(),this.attr=e,this.value=t
}
apply(e){let t=Object.create(null)
;for(let n
 in e.attrs)t[n]=e.attrs[n];
t[this.attr]=this.value;
try{e=e.type.create(t,e.content,e.marks)
}catch(e){if(!(e instanceof Se))throw e;return N.fail(e.message)}return N.ok(e)}
invert(t){return new e(this.attr,t.attrs[this.attr])}
map(e){return this}
toJSON(){return{stepType:`docAttr`,attr:this.attr,value:this.value}}
static fromJSON(t,n){if(typeof n.attr!=`string`)throw RangeError(`Invalid input for DocAttrStep.fromJSON`);return new e(n.attr,n.value)}
}
;M.jsonID(`docAttr`,ur);
var dr=class extends Error{}
;dr=function e(t){let n=Error.call(this,t)
;return n.__proto__=e.prototype,n},dr.prototype=Object.create(Error.prototype),dr.prototype.constructor=dr,dr.prototype.name=`TransformError`;
var fr=class{constructor(e){this.doc=e,this.steps=[],this.docs=[],this.mapping=new tn
}
get before(){return this.docs.length?this.docs[0]:this.doc}
step(e){let t=this.maybeStep(e)
;if(t.failed)throw new dr(t.failed);return this}
maybeStep(e){let t=e.apply(this.doc)
;return t.failed||this.addStep(e,t.doc),t}
get docChanged(){return this.steps.length>0}
changedRange(){let e=1e9
,t=-1e9
;for(let n=0
;n<this.mapping.maps.length;n++){let r=this.mapping.maps[n]
;n&&(e=r.map(e,1),t=r.map(t,-1)),r.forEach((n,r,i,a)=>{e=Math.min(e,i),t=Math.max(t,a)
})
}return e==1e9?null:{from:e,to:t}}
addStep(e,t){this.docs.push(this.doc),this.steps.push(e),this.mapping.appendMap(e.getMap()),this.doc=t
}
replace(e,t=e,n=_.empty){let r=wn(this.doc,e,t,n)
;return r&&this.step(r),this}
replaceWith(e,t,n){return this.replace(e,t,new _(d.from(n),0,0))}
delete(e,t){return this.replace(e,t,_.empty)}
insert(e,t){return this.replaceWith(e,e,t)}
replaceRange(e,t,n){return function(e,t,n,r){if(!r.size)return e.deleteRange(t,n);let i=e.doc.resolve(t)
,a=e.doc.resolve(n)
;if(Tn(i,a,r))return e.step(new dn(t,n,r));let o=cr(i,a)
;o[o.length-1]==0&&o.pop();
let s=-(i.depth+1)
;o.unshift(s);
for(let e=i.depth
,t=i.pos-1
;e>0;e--,t--){let n=i.node(e).type.spec
;if(n.defining||n.definingAsContext||n.isolating)break;o.indexOf(e)>-1?s=e:i.before(e)==t&&o.splice(1,0,-e)
}let c=o.indexOf(s)
,l=[]
,u=r.openStart
;for(let e=r.content
,t=0
;;t++){let n=e.firstChild
;if(l.push(n),t==r.openStart)break;e=n.content
}for(let e=u-1
;e>=0;e--){let t=l[e]
,n=ar(t.type)
;if(n&&!t.sameMarkup(i.node(Math.abs(s)-1)))u=e;
else if(n||!t.type.isTextblock)break}for(let t=r.openStart
;t>=0;t--){let s=(t+u+1)%(r.openStart+1)
,d=l[s]
;if(d)for(let t=0
;t<o.length;t++){let l=o[(t+c)%o.length]
,u=!0
;l<0&&(u=!1,l=-l);
let f=i.node(l-1)
,p=i.index(l-1)
;if(f.canReplaceWith(p,p,d.type,d.marks))return e.replace(i.before(l),u?a.after(l):n,new _(sr(r.content,0,r.openStart,s),s,r.openEnd))}}let d=e.steps.length
;for(let s=o.length-1
;s>=0&&(e.replace(t,n,r),!(e.steps.length>d));s--){let e=o[s]
;e<0||(t=i.before(e),n=a.after(e))
}}(this,e,t,n),this}
replaceRangeWith(e,t,n){return function(e,t,n,r){if(!r.isInline&&t==n&&e.doc.resolve(t).parent.content.size){let i=function(e,t,n){let r=e.resolve(t)
;if(r.parent.canReplaceWith(r.index(),r.index(),n))return t;if(r.parentOffset==0)for(let e=r.depth-1
;e>=0;e--){let t=r.index(e)
;if(r.node(e).canReplaceWith(t,t,n))return r.before(e+1);if(t>0)return null}if(r.parentOffset==r.parent.content.size)for(let e=r.depth-1
;e>=0;e--){let t=r.indexAfter(e)
;if(r.node(e).canReplaceWith(t,t,n))return r.after(e+1);if(t<r.node(e).childCount)return null}return null}(e.doc,t,r.type)
;i!=null&&(t=n=i)
}e.replaceRange(t,n,new _(d.from(r),0,0))
}(this,e,t,n),this}
deleteRange(e,t){return function(e,t,n){let r=e.doc.resolve(t)
,i=e.doc.resolve(n)
;if(r.parent.isTextblock&&i.parent.isTextblock&&r.start()!=i.start()&&r.parentOffset==0&&i.parentOffset==0){let a=r.sharedDepth(n)
,o=!1
;for(let e=r.depth
;e>a;e--)r.node(e).type.spec.isolating&&(o=!0);
for(let e=i.depth
;e>a;e--)i.node(e).type.spec.isolating&&(o=!0);
if(!o){for(let e=r.depth
;e>0&&t==r.start(e);e--)t=r.before(e);
for(let e=i.depth
;e>0&&n==i.start(e);e--)n=i.before(e);
r=e.doc.resolve(t),i=e.doc.resolve(n)
}}let a=cr(r,i)
;for(let t=0
;t<a.length;t++){let n=a[t]
,o=t==a.length-1
;if(o&&n==0||r.node(n).type.contentMatch.validEnd)return e.delete(r.start(n),i.end(n));if(n>0&&(o||r.node(n-1).canReplace(r.index(n-1),i.indexAfter(n-1))))return e.delete(r.before(n),i.after(n))}for(let a=1
;a<=r.depth&&a<=i.depth;a++)if(t-r.start(a)==r.depth-a&&n>r.end(a)&&i.end(a)-n!=i.depth-a&&r.start(a-1)==i.start(a-1)&&r.node(a-1).canReplace(r.index(a-1),i.index(a-1)))return e.delete(r.before(a),n);e.delete(t,n)
}(this,e,t),this}
lift(e,t){return function(e,t,n){let{$from:r,$to:i,depth:a}=t
,o=r.before(a+1)
,s=i.after(a+1)
,c=o
,l=s
,u=d.empty
,f=0
;for(let e=a
,t=!1
;e>n;e--)t||r.index(e)>0?(t=!0,u=d.from(r.node(e).copy(u)),f++):c--;
let p=d.empty
,m=0
;for(let e=a
,t=!1
;e>n;e--)t||i.after(e+1)<i.end(e)?(t=!0,p=d.from(i.node(e).copy(p)),m++):l++;
e.step(new fn(c,l,o,s,new _(u.append(p),f,m),u.size-f,!0))
}(this,e,t),this}
join(e,t=1){return function(e,t,n){let r=null
,{linebreakReplacement:i}=e.doc.type.schema
,a=e.doc.resolve(t-n)
,o=a.node().type
;if(i&&o.inlineContent){let e=o.whitespace==`pre`
,t=!!o.contentMatch.matchType(i)
;e&&!t?r=!1:!e&&t&&(r=!0)
}let s=e.steps.length
;if(r===!1){let r=e.doc.resolve(t+n)
;bn(e,r.node(),r.before(),s)
}o.inlineContent&&mn(e,t+n-1,o,a.node().contentMatchAt(a.index()),r==null);
let c=e.mapping.slice(s)
,l=c.map(t-n)
;if(e.step(new dn(l,c.map(t+n,-1),_.empty,!0)),r===!0){let t=e.doc.resolve(l)
;yn(e,t.node(),t.before(),e.steps.length)
}return e}(this,e,t),this}
wrap(e,t){return function(e,t,n){let r=d.empty
;for(let e=n.length-1
;e>=0;e--){if(r.size){let t=n[e].type.contentMatch.matchFragment(r)
;if(!t||!t.validEnd)throw RangeError(`Wrapper type given to Transform.wrap does not form valid content of its parent wrapper`)}r=d.from(n[e].type.create(n[e].attrs,r))
}let i=t.start
,a=t.end
;e.step(new fn(i,a,i,a,new _(r,0,0),n.length,!0))
}(this,e,t),this}
setBlockType(e,t=e,n,r=null){return function(e,t,n,r,i){if(!r.isTextblock)throw RangeError(`Type given to setBlockType should be a textblock`);let a=e.steps.length
;e.doc.nodesBetween(t,n,(t,n)=>{let o=typeof i==`function`?i(t):i
;if(t.isTextblock&&!t.hasMarkup(r,o)&&function(e,t,n){let r=e.resolve(t)
,i=r.index()
;return r.parent.canReplaceWith(i,i+1,n)}(e.doc,e.mapping.slice(a).map(n),r)){let i=null
;if(r.schema.linebreakReplacement){let e=r.whitespace==`pre`
,t=!!r.contentMatch.matchType(r.schema.linebreakReplacement)
;e&&!t?i=!1:!e&&t&&(i=!0)
}i===!1&&bn(e,t,n,a),mn(e,e.mapping.slice(a).map(n,1),r,void 0,i===null);
let s=e.mapping.slice(a)
,c=s.map(n,1)
,l=s.map(n+t.nodeSize,1)
;return e.step(new fn(c,l,c+1,l-1,new _(d.from(r.create(o,null,t.marks)),0,0),1,!0)),i===!0&&yn(e,t,n,a),!1}})
}(this,e,t,n,r),this}
setNodeMarkup(e,t,n=null,r){return function(e,t,n,r,i){let a=e.doc.nodeAt(t)
;if(!a)throw RangeError(`No node at given position`);n||=a.type;
let o=n.create(r,null,i||a.marks)
;if(a.isLeaf)return e.replaceWith(t,t+a.nodeSize,o);if(!n.validContent(a.content))throw RangeError(`Invalid content for node type `+n.name);e.step(new fn(t,t+a.nodeSize,t+1,t+a.nodeSize-1,new _(d.from(o),0,0),1,!0))
}(this,e,t,n,r),this}
setNodeAttribute(e,t,n){return this.step(new lr(e,t,n)),this}
setDocAttribute(e,t){return this.step(new ur(e,t)),this}
addNodeMark(e,t){return this.step(new ln(e,t)),this}
removeNodeMark(e,t){let n=this.doc.nodeAt(e)
;if(!n)throw RangeError(`No node at position `+e);if(t instanceof h)t.isInSet(n.marks)&&this.step(new un(e,t));
else{let r=n.marks
,i
,a=[]
;for(;i=t.isInSet(r);)a.push(new un(e,i)),r=i.removeFromSet(r);
for(let e=a.length-1
;e>=0;e--)this.step(a[e])
}return this}
split(e,t=1,n){return Sn(this,e,t,n),this}
addMark(e,t,n){return function(e,t,n,r){let i=[]
;e.doc.nodesBetween(t,n,(e,a,o)=>{if(!e.isInline)return;let s=e.marks
;!r.isInSet(s)&&o.type.allowsMarkType(r.type)&&sn(an,Math.max(a,t),Math.min(a+e.nodeSize,n),r,i)
}),i.forEach(t=>e.step(t))
}(this,e,t,n),this}
removeMark(e,t,n){return function(e,t,n,r){let i=[]
,a=0
;e.doc.nodesBetween(t,n,(e,o)=>{if(!e.isInline||!e.isAtom)return;a++;
let s=null
;if(r instanceof we){let t=e.marks
,n
;for(;n=r.isInSet(t);)(s||=[]).push(n),t=n.removeFromSet(t)
}else r?r.isInSet(e.marks)&&(s=[r]):s=e.marks;
if(s&&s.length){let r=Math.min(o+e.nodeSize,n)
;for(let e=0
;e<s.length;e++){let n=s[e]
,c
;for(let e=0
;e<i.length;e++){let t=i[e]
;t.step==a-1&&n.eq(i[e].style)&&(c=t)
}c?(c.to=r,c.step=a):i.push({style:n,from:Math.max(o,t),to:r,step:a})
}}}),i.forEach(t=>e.step(new on(t.from,t.to,t.style)))
}(this,e,t,n),this}
clearIncompatible(e,t,n){return mn(this,e,t,n),this}
}
,pr=Object.create(null)
,P=class{constructor(e,t,n){this.$anchor=e,this.$head=t,this.ranges=n||[new mr(e.min(t),e.max(t))]
}
get anchor(){return this.$anchor.pos}
get head(){return this.$head.pos}
get from(){return this.$from.pos}
get to(){return this.$to.pos}
get $from(){return this.ranges[0].$from}
get $to(){return this.ranges[0].$to}
get empty(){let e=this.ranges
;for(let t=0
;t<e.length;t++)if(e[t].$from.pos!=e[t].$to.pos)return!1;return!0}
content(){return this.$from.doc.slice(this.from,this.to,!0)}
replace(e,t=_.empty){let n=t.content.lastChild
,r=null
;for(let e=0
;e<t.openEnd;e++)r=n,n=n.lastChild;
let i=e.steps.length
,a=this.ranges
;for(let o=0
;o<a.length;o++){let{$from:s,$to:c}=a[o]
,l=e.mapping.slice(i)
;e.replaceRange(l.map(s.pos),l.map(c.pos),o?_.empty:t),o==0&&Sr(e,i,(n?n.isInline:r&&r.isTextblock)?-1:1)
}}
replaceWith(e,t){let n=e.steps.length
,r=this.ranges
;for(let i=0
;i<r.length;i++){let{$from:a,$to:o}=r[i]
,s=e.mapping.slice(n)
,c=s.map(a.pos)
,l=s.map(o.pos)
;i?e.deleteRange(c,l):(e.replaceRangeWith(c,l,t),Sr(e,n,t.isInline?-1:1))
}}
static findFrom(e,t,n=!1){let r=e.parent.inlineContent?new F(e):xr(e.node(0),e.parent,e.pos,e.index(),t,n)
;if(r)return r;for(let r=e.depth-1
;r>=0;r--){let i=t<0?xr(e.node(0),e.node(r),e.before(r+1),e.index(r),t,n):xr(e.node(0),e.node(r),e.after(r+1),e.index(r)+1,t,n)
;if(i)return i}return null}
static near(e,t=1){return this.findFrom(e,t)||this.findFrom(e,-t)||new yr(e.node(0))}
static atStart(e){return xr(e,e,0,0,1)||new yr(e)}
static atEnd(e){return xr(e,e,e.content.size,e.childCount,-1)||new yr(e)}
static fromJSON(e,t){if(!t||!t.type)throw RangeError(`Invalid input for Selection.fromJSON`);let n=pr[t.type]
;if(!n)throw RangeError(`No selection type ${t.type} defined`);return n.fromJSON(e,t)}
static jsonID(e,t){if(e in pr)throw RangeError(`Duplicate use of selection JSON ID `+e);return pr[e]=t,t.prototype.jsonID=e,t}
getBookmark(){return F.between(this.$anchor,this.$head).getBookmark()}
}
;P.prototype.visible=!0;
var mr=class{constructor(e,t){this.$from=e,this.$to=t
}
}
,hr=!1
;function gr(e){!hr&&!e.parent.inlineContent&&(hr=!0,console.warn(`TextSelection endpoint not pointing into a node with inline content (`+e.parent.type.name+`)`))
}
var F=class e extends P{constructor(e,t=e){gr(e),gr(t),super(e,t)
}
get $cursor(){return this.$anchor.pos==this.$head.pos?this.$head:null}
map(t,n){let r=t.resolve(n.map(this.head))
;if(!r.parent.inlineContent)return P.near(r);let i=t.resolve(n.map(this.anchor))
;return new e(i.parent.inlineContent?i:r,r)}
replace(e,t=_.empty){if(super.replace(e,t),t==_.empty){let t=this.$from.marksAcross(this.$to)
;t&&e.ensureMarks(t)
}}
eq(t){return t instanceof e&&t.anchor==this.anchor&&t.head==this.head}
getBookmark(){return new _r(this.anchor,this.head)}
toJSON(){return{type:`text`,anchor:this.anchor,head:this.head}}
static fromJSON(t,n){if(typeof n.anchor!=`number`||typeof n.head!=`number`)throw RangeError(`Invalid input for TextSelection.fromJSON`);return new e(t.resolve(n.anchor),t.resolve(n.head))}
static create(e,t,n=t){let r=e.resolve(t)
;return new this(r,n==t?r:e.resolve(n))}
static between(t,n,r){let i=t.pos-n.pos
;if((!r||i)&&(r=i>=0?1:-1),!n.parent.inlineContent){let e=P.findFrom(n,r,!0)||P.findFrom(n,-r,!0)
;if(e)n=e.$head;
else return P.near(n,r)}return t.parent.inlineContent||(i==0||(t=(P.findFrom(t,-r,!0)||P.findFrom(t,r,!0)).$anchor).pos<n.pos!=i<0)&&(t=n),new e(t,n)}
}
;P.jsonID(`text`,F);
var _r=class e{constructor(e,t){this.anchor=e,this.head=t
}
map(t){return new e(t.map(this.anchor),t.map(this.head))}
resolve(e){return F.between(e.resolve(this.anchor),e.resolve(this.head))}
}
,I=class e extends P{constructor(e){let t=e.nodeAfter
,n=e.node(0).resolve(e.pos+t.nodeSize)
;super(e,n),this.node=t
}
map(t,n){let{deleted:r,pos:i}=n.mapResult(this.anchor)
,a=t.resolve(i)
;return r?P.near(a):new e(a)}
content(){return new _(d.from(this.node),0,0)}
eq(t){return t instanceof e&&t.anchor==this.anchor}
toJSON(){return{type:`node`,anchor:this.anchor}}
getBookmark(){return new vr(this.anchor)}
static fromJSON(t,n){if(typeof n.anchor!=`number`)throw RangeError(`Invalid input for NodeSelection.fromJSON`);return new e(t.resolve(n.anchor))}
static create(t,n){return new e(t.resolve(n))}
static isSelectable(e){return!e.isText&&e.type.spec.selectable!==!1}
}
;I.prototype.visible=!1,P.jsonID(`node`,I);
var vr=class e{constructor(e){this.anchor=e
}
map(t){let{deleted:n,pos:r}=t.mapResult(this.anchor)
;return n?new _r(r,r):new e(r)}
resolve(e){let t=e.resolve(this.anchor)
,n=t.nodeAfter
;return n&&I.isSelectable(n)?new I(t):P.near(t)}
}
,yr=class e extends P{constructor(e){super(e.resolve(0),e.resolve(e.content.size))
}
replace(e,t=_.empty){if(t==_.empty){e.delete(0,e.doc.content.size);
let t=P.atStart(e.doc)
;t.eq(e.selection)||e.setSelection(t)
}else super.replace(e,t)
}
toJSON(){return{type:`all`}}
static fromJSON(t){return new e(t)}
map(t){return new e(t)}
eq(t){return t instanceof e}
getBookmark(){return br}
}
;P.jsonID(`all`,yr);
var br={map(){return this},resolve(e){return new yr(e)}}
;function xr(e,t,n,r,i,a=!1){if(t.inlineContent)return F.create(e,n);for(let o=r-(i>0?0:1)
;i>0?o<t.childCount:o>=0;o+=i){let r=t.child(o)
;if(!r.isAtom){let t=xr(e,r,n+i,i<0?r.childCount:0,i,a)
;if(t)return t}else if(!a&&I.isSelectable(r))return I.create(e,n-(i<0?r.nodeSize:0));n+=r.nodeSize*i
}return null}
function Sr(e,t,n){let r=e.steps.length-1
;if(r<t)return;let i=e.steps[r]
;if(!(i instanceof dn||i instanceof fn))return;let a=e.mapping.maps[r]
,o
;a.forEach((e,t,n,r)=>{o??=r
}),e.setSelection(P.near(e.doc.resolve(o),n))
}
var Cr=1
,wr=2
,Tr=4
,Er=class extends fr{constructor(e){super(e.doc),this.curSelectionFor=0,this.updated=0,this.meta=Object.create(null),this.time=Date.now(),this.curSelection=e.selection,this.storedMarks=e.storedMarks
}
get selection(){return this.curSelectionFor<this.steps.length&&(this.curSelection=this.curSelection.map(this.doc,this.mapping.slice(this.curSelectionFor)),this.curSelectionFor=this.steps.length),this.curSelection}
setSelection(e){if(e.$from.doc!=this.doc)throw RangeError(`Selection passed to setSelection must point at the current document`);return this.curSelection=e,this.curSelectionFor=this.steps.length,this.updated=(this.updated|Cr)&-3,this.storedMarks=null,this}
get selectionSet(){return(this.updated&Cr)>0}
setStoredMarks(e){return this.storedMarks=e,this.updated|=wr,this}
ensureMarks(e){return h.sameSet(this.storedMarks||this.selection.$from.marks(),e)||this.setStoredMarks(e),this}
addStoredMark(e){return this.ensureMarks(e.addToSet(this.storedMarks||this.selection.$head.marks()))}
removeStoredMark(e){return this.ensureMarks(e.removeFromSet(this.storedMarks||this.selection.$head.marks()))}
get storedMarksSet(){return(this.updated&wr)>0}
addStep(e,t){super.addStep(e,t),this.updated&=-3,this.storedMarks=null
}
setTime(e){return this.time=e,this}
replaceSelection(e){return this.selection.replace(this,e),this}
replaceSelectionWith(e,t=!0){let n=this.selection
;return t&&(e=e.mark(this.storedMarks||(n.empty?n.$from.marks():n.$from.marksAcross(n.$to)||h.none))),n.replaceWith(this,e),this}
deleteSelection(){return this.selection.replace(this),this}
insertText(e,t,n){let r=this.doc.type.schema
;if(t==null)return e?this.replaceSelectionWith(r.text(e),!0):this.deleteSelection();{if(n??=t,!e)return this.deleteRange(t,n);let i=this.storedMarks
;if(!i){let e=this.doc.resolve(t)
;i=n==t?e.marks():e.marksAcross(this.doc.resolve(n))
}return this.replaceRangeWith(t,n,r.text(e,i)),!this.selection.empty&&this.selection.to==t+e.length&&this.setSelection(P.near(this.selection.$to)),this}}
setMeta(e,t){return this.meta[typeof e==`string`?e:e.key]=t,this}
getMeta(e){return this.meta[typeof e==`string`?e:e.key]}
get isGeneric(){for(let e
 in this.meta)return!1;return!0}
scrollIntoView(){return this.updated|=Tr,this}
get scrolledIntoView(){return(this.updated&Tr)>0}
}
;function ei(e,t){return!t||!e?e:e.bind(t)}
var ti=class{constructor(e,t,n){this.name=e,this.init=ei(t.init,n),this.apply=ei(t.apply,n)
}
}
,ni=[new ti(`doc`,{init(e){return e.doc||e.schema.topNodeType.createAndFill()},apply(e){return e.doc}}),new ti(`selection`,{init(e,t){return e.selection||P.atStart(t.doc)},apply(e){return e.selection}}),new ti(`storedMarks`,{init(e){return e.storedMarks||null},apply(e,t,n,r){return r.selection.$cursor?e.storedMarks:null}}),new ti(`scrollToSelection`,{init(){return 0},apply(e,t){return e.scrolledIntoView?t+1:t}})]
,ri=class{constructor(e,t){this.schema=e,this.plugins=[],this.pluginsByKey=Object.create(null),this.fields=ni.slice(),t&&t.forEach(e=>{if(this.pluginsByKey[e.key])throw RangeError(`Adding different instances of a keyed plugin (`+e.key+`)`);this.plugins.push(e),this.pluginsByKey[e.key]=e,e.spec.state&&this.fields.push(new ti(e.key,e.spec.state,e))
})
}
}
,ii=class e{constructor(e){this.config=e
}
get schema(){return this.config.schema}
get plugins(){return this.config.plugins}
apply(e){return this.applyTransaction(e).state}
filterTransaction(e,t=-1){for(let n=0
;n<this.config.plugins.length;n++)if(n!=t){let t=this.config.plugins[n]
;if(t.spec.filterTransaction&&!t.spec.filterTransaction.call(t,e,this))return!1}return!0}
applyTransaction(e){if(!this.filterTransaction(e))return{state:this,transactions:[]};let t=[e]
,n=this.applyInner(e)
,r=null
;for(;;){let i=!1
;for(let a=0
;a<this.config.plugins.length;a++){let o=this.config.plugins[a]
;if(o.spec.appendTransaction){let s=r?r[a].n:0
,c=r?r[a].state:this
,l=s<t.length&&o.spec.appendTransaction.call(o,s?t.slice(s):t,c,n)
;if(l&&n.filterTransaction(l,a)){if(l.setMeta(`appendedTransaction`,e),!r){r=[];
for(let e=0
;e<this.config.plugins.length;e++)r.push(e<a?{state:n,n:t.length}:{state:this,n:0})
}t.push(l),n=n.applyInner(l),i=!0
}r&&(r[a]={state:n,n:t.length})
}}if(!i)return{state:n,transactions:t}}}
applyInner(t){if(!t.before.eq(this.doc))throw RangeError(`Applying a mismatched transaction`);let n=new e(this.config)
,r=this.config.fields
;for(let e=0
;e<r.length;e++){let i=r[e]
;n[i.name]=i.apply(t,this[i.name],this,n)
}return n}
get tr(){return new Er(this)}
static create(t){let n=new ri(t.doc?t.doc.type.schema:t.schema,t.plugins)
,r=new e(n)
;for(let e=0
;e<n.fields.length;e++)r[n.fields[e].name]=n.fields[e].init(t,r);
return r}
reconfigure(t){let n=new ri(this.schema,t.plugins)
,r=n.fields
,i=new e(n)
;for(let e=0
;e<r.length;e++){let n=r[e].name
;i[n]=this.hasOwnProperty(n)?this[n]:r[e].init(t,i)
}return i}
toJSON(e){let t={doc:this.doc.toJSON(),selection:this.selection.toJSON()}
;if(this.storedMarks&&(t.storedMarks=this.storedMarks.map(e=>e.toJSON())),e&&typeof e==`object`)for(let n
 in e){if(n==`doc`||n==`selection`)throw RangeError("The JSON fields `doc` and `selection` are reserved");let r=e[n]
,i=r.spec.state
;i&&i.toJSON&&(t[n]=i.toJSON.call(r,this[r.key]))
}return t}
static fromJSON(t,n,r){if(!n)throw RangeError(`Invalid input for EditorState.fromJSON`);if(!t.schema)throw RangeError(`Required config field 'schema' missing`);let i=new ri(t.schema,t.plugins)
,a=new e(i)
;return i.fields.forEach(e=>{if(e.name==`doc`)a.doc=ie.fromJSON(t.schema,n.doc);
else if(e.name==`selection`)a.selection=P.fromJSON(a.doc,n.selection);
else if(e.name==`storedMarks`)n.storedMarks&&(a.storedMarks=n.storedMarks.map(t.schema.markFromJSON));
else{if(r)for(let i
 in r){let o=r[i]
,s=o.spec.state
;if(o.key==e.name&&s&&s.fromJSON&&Object.prototype.hasOwnProperty.call(n,i)){a[e.name]=s.fromJSON.call(o,t,n[i],a);
return}}a[e.name]=e.init(t,a)
}}),a}
}
;function ai(e,t,n){for(let r
 in e){let i=e[r]
;i instanceof Function?i=i.bind(t):r==`handleDOMEvents`&&(i=ai(i,t,{})),n[r]=i
}return n}
var oi=class{constructor(e){this.spec=e,this.props={},e.props&&ai(e.props,this,this.props),this.key=e.key?e.key.key:ci(`plugin`)
}
getState(e){return e[this.key]}
}
,si=Object.create(null)
;function ci(e){return e in si?e+`$`+ ++si[e]:(si[e]=0,e+`$`)}
var t=class{constructor(e=`key`){this.key=ci(e)
}
get(e){return e.config.pluginsByKey[this.key]}
getState(e){return e[this.key]}
}
,n=(e,t)=>!e.selection.empty&&(t&&t(e.tr.deleteSelection().scrollIntoView()),!0)
,r=(e,t,n)=>{let r=function(e,t){let{$cursor:n}=e.selection
;return!n||(t?!t.endOfTextblock(`backward`,e):n.parentOffset>0)?null:n}(e,n)
;if(!r)return!1;let i=mi(r)
;if(!i){let n=r.blockRange()
,i=n&&gn(n)
;return i!=null&&(t&&t(e.tr.lift(n,i).scrollIntoView()),!0)}let a=i.nodeBefore
;if(Ti(e,i,t,-1))return!0;if(r.parent.content.size==0&&(fi(a,`end`)||I.isSelectable(a)))for(let n=r.depth
;;n--){let o=wn(e.doc,r.before(n),r.after(n),_.empty)
;if(o&&o.slice.size<o.to-o.from){if(t){let n=e.tr.step(o)
;n.setSelection(fi(a,`end`)?P.findFrom(n.doc.resolve(n.mapping.map(i.pos,-1)),-1):I.create(n.doc,i.pos-a.nodeSize)),t(n.scrollIntoView())
}return!0}if(n==1||r.node(n-1).childCount>1)break}return a.isAtom&&i.depth==r.depth-1?(t&&t(e.tr.delete(i.pos-a.nodeSize,i.pos).scrollIntoView()),!0):!1}
;function fi(e,t,n=!1){for(let r=e
;r;r=t==`start`?r.firstChild:r.lastChild){if(r.isTextblock)return!0;if(r.type.spec.isolating||n&&r.childCount!=1)return!1}return!1}
var pi=(e,t,n)=>{let{$head:r,empty:i}=e.selection
,a=r
;if(!i)return!1;if(r.parent.isTextblock){if(n?!n.endOfTextblock(`backward`,e):r.parentOffset>0)return!1;a=mi(r)
}let o=a&&a.nodeBefore
;return!o||!I.isSelectable(o)?!1:(t&&t(e.tr.setSelection(I.create(e.doc,a.pos-o.nodeSize)).scrollIntoView()),!0)}
;function mi(e){if(!e.parent.type.spec.isolating)for(let t=e.depth-1
;t>=0;t--){if(e.index(t)>0)return e.doc.resolve(e.before(t+1));if(e.node(t).type.spec.isolating)break}return null}
var hi=(e,t,n)=>{let r=function(e,t){let{$cursor:n}=e.selection
;return!n||(t?!t.endOfTextblock(`forward`,e):n.parentOffset<n.parent.content.size)?null:n}(e,n)
;if(!r)return!1;let i=_i(r)
;if(!i)return!1;let a=i.nodeAfter
;if(Ti(e,i,t,1))return!0;if(r.parent.content.size==0&&(fi(a,`start`)||I.isSelectable(a))){let n=wn(e.doc,r.before(),r.after(),_.empty)
;if(n&&n.slice.size<n.to-n.from){if(t){let r=e.tr.step(n)
;r.setSelection(fi(a,`start`)?P.findFrom(r.doc.resolve(r.mapping.map(i.pos)),1):I.create(r.doc,r.mapping.map(i.pos))),t(r.scrollIntoView())
}return!0}}return a.isAtom&&i.depth==r.depth-1?(t&&t(e.tr.delete(i.pos,i.pos+a.nodeSize).scrollIntoView()),!0):!1}
,gi=(e,t,n)=>{let{$head:r,empty:i}=e.selection
,a=r
;if(!i)return!1;if(r.parent.isTextblock){if(n?!n.endOfTextblock(`forward`,e):r.parentOffset<r.parent.content.size)return!1;a=_i(r)
}let o=a&&a.nodeAfter
;return!o||!I.isSelectable(o)?!1:(t&&t(e.tr.setSelection(I.create(e.doc,a.pos)).scrollIntoView()),!0)}
;function _i(e){if(!e.parent.type.spec.isolating)for(let t=e.depth-1
;t>=0;t--){let n=e.node(t)
;if(e.index(t)+1<n.childCount)return e.doc.resolve(e.after(t+1));if(n.type.spec.isolating)break}return null}
var vi=(e,t)=>{let{$head:n,$anchor:r}=e.selection
;return!n.parent.type.spec.code||!n.sameParent(r)?!1:(t&&t(e.tr.insertText(`
`).scrollIntoView()),!0)}
;function yi(e){for(let t=0
;t<e.edgeCount;t++){let{type:n}=e.edge(t)
;if(n.isTextblock&&!n.hasRequiredAttrs())return n}return null}
var bi=(e,t)=>{let{$head:n,$anchor:r}=e.selection
;if(!n.parent.type.spec.code||!n.sameParent(r))return!1;let i=n.node(-1)
,a=n.indexAfter(-1)
,o=yi(i.contentMatchAt(a))
;if(!o||!i.canReplaceWith(a,a,o))return!1;if(t){let r=n.after()
,i=e.tr.replaceWith(r,r,o.createAndFill())
;i.setSelection(P.near(i.doc.resolve(r),1)),t(i.scrollIntoView())
}return!0}
,xi=(e,t)=>{let n=e.selection
,{$from:r,$to:i}=n
;if(n instanceof yr||r.parent.inlineContent||i.parent.inlineContent)return!1;let a=yi(i.parent.contentMatchAt(i.indexAfter()))
;if(!a||!a.isTextblock)return!1;if(t){let n=(!r.parentOffset&&i.index()<i.parent.childCount?r:i).pos
,o=e.tr.insert(n,a.createAndFill())
;o.setSelection(F.create(o.doc,n+1)),t(o.scrollIntoView())
}return!0}
,Si=(e,t)=>{let{$cursor:n}=e.selection
;if(!n||n.parent.content.size)return!1;if(n.depth>1&&n.after()!=n.end(-1)){let r=n.before()
;if(xn(e.doc,r))return t&&t(e.tr.split(r).scrollIntoView()),!0}let r=n.blockRange()
,i=r&&gn(r)
;return i!=null&&(t&&t(e.tr.lift(r,i).scrollIntoView()),!0)}
,Ci=(e,t)=>{if(e.selection instanceof I&&e.selection.node.isBlock){let{$from:n}=e.selection
;return!n.parentOffset||!xn(e.doc,n.pos)?!1:(t&&t(e.tr.split(n.pos).scrollIntoView()),!0)}if(!e.selection.$from.depth)return!1;let n=e.tr
;!e.selection.empty&&(e.selection instanceof F||e.selection instanceof yr)&&n.deleteSelection();
let{$from:r}=n.selection
,i=n.steps.length
,a=[]
,o
,s
,c=!1
,l=!1
;for(let e=r.depth
;;e--)if(r.node(e).isBlock){c=r.end(e)==r.pos+(r.depth-e),l=r.start(e)==r.pos-(r.depth-e),s=yi(r.node(e-1).contentMatchAt(r.indexAfter(e-1))),a.unshift(c&&s?{type:s}:null),o=e;
break}else{if(e==1)return!1;a.unshift(null)
}let u=r.pos
,d=xn(n.doc,u,a.length,a)
;if(!(d||=(a[0]=s?{type:s}:null,xn(n.doc,u,a.length,a))))return!1;if(n.split(u,a.length,a),!c&&l&&r.node(o).type!=s){let e=n.mapping.slice(i)
,t=e.map(r.before(o))
,a=n.doc.resolve(t)
;s&&r.node(o-1).canReplaceWith(a.index(),a.index()+1,s)&&n.setNodeMarkup(e.map(r.before(o)),s)
}return t&&t(n.scrollIntoView()),!0}
,wi=(e,t)=>(t&&t(e.tr.setSelection(new yr(e.doc))),!0)
;function Ti(e,t,n,r){let i=t.nodeBefore
,a=t.nodeAfter
,o
,s
,c=i.type.spec.isolating||a.type.spec.isolating
;if(!c&&function(e,t,n){let r=t.nodeBefore
,i=t.nodeAfter
,a=t.index()
;return!r||!i||!r.type.compatibleContent(i.type)?!1:!r.content.size&&t.parent.canReplace(a-1,a)?(n&&n(e.tr.delete(t.pos-r.nodeSize,t.pos).scrollIntoView()),!0):!t.parent.canReplace(a,a+1)||!(i.isTextblock||Cn(e.doc,t.pos))?!1:(n&&n(e.tr.join(t.pos).scrollIntoView()),!0)}(e,t,n))return!0;let l=!c&&t.parent.canReplace(t.index(),t.index()+1)
;if(l&&(o=(s=i.contentMatchAt(i.childCount)).findWrapping(a.type))&&s.matchType(o[0]||a.type).validEnd){if(n){let r=t.pos+a.nodeSize
,s=d.empty
;for(let e=o.length-1
;e>=0;e--)s=d.from(o[e].create(null,s));
s=d.from(i.copy(s));
let c=e.tr.step(new fn(t.pos-1,r,t.pos,r,new _(s,1,0),o.length,!0))
,l=c.doc.resolve(r+2*o.length)
;l.nodeAfter&&l.nodeAfter.type==i.type&&Cn(c.doc,l.pos)&&c.join(l.pos),n(c.scrollIntoView())
}return!0}let u=a.type.spec.isolating||r>0&&c?null:P.findFrom(t,1)
,f=u&&u.$from.blockRange(u.$to)
,p=f&&gn(f)
;if(p!=null&&p>=t.depth)return n&&n(e.tr.lift(f,p).scrollIntoView()),!0;if(l&&fi(a,`start`,!0)&&fi(i,`end`)){let r=i
,o=[]
;for(;o.push(r),!r.isTextblock;)r=r.lastChild;
let s=a
,c=1
;for(;!s.isTextblock;s=s.firstChild)c++;
if(r.canReplace(r.childCount,r.childCount,s.content)){if(n){let r=d.empty
;for(let e=o.length-1
;e>=0;e--)r=d.from(o[e].copy(r));
n(e.tr.step(new fn(t.pos-o.length,t.pos+a.nodeSize,t.pos+c,t.pos+a.nodeSize-c,new _(r,o.length,0),0,!0)).scrollIntoView())
}return!0}}return!1}
function Ei(e){return function(t,n){let r=t.selection
,i=e<0?r.$from:r.$to
,a=i.depth
;for(;i.node(a).isInline;){if(!a)return!1;a--
}return i.node(a).isTextblock?(n&&n(t.tr.setSelection(F.create(t.doc,e<0?i.start(a):i.end(a)))),!0):!1}}
var ea=Ei(-1)
,ta=Ei(1)
;function na(e,t=null,n){let r=(n&&n.removeWhenPresent)!==!1
,i=(n&&n.enterInlineAtoms)!==!1
,a=!(n&&n.includeWhitespace)
;return function(n,o){let{empty:s,$cursor:c,ranges:l}=n.selection
;if(s&&!c||!function(e,t,n,r){for(let i=0
;i<t.length;i++){let{$from:a,$to:o}=t[i]
,s=a.depth==0&&e.inlineContent&&e.type.allowsMarkType(n)
;if(e.nodesBetween(a.pos,o.pos,(e,t)=>{if(s||!r&&e.isAtom&&e.isInline&&t>=a.pos&&t+e.nodeSize<=o.pos)return!1;s=e.inlineContent&&e.type.allowsMarkType(n)
}),s)return!0}return!1}(n.doc,l,e,i))return!1;if(o){if(c)e.isInSet(n.storedMarks||c.marks())?o(n.tr.removeStoredMark(e)):o(n.tr.addStoredMark(e.create(t)));
else{let s
,c=n.tr
;i||(l=function(e){let t=[]
;for(let n=0
;n<e.length;n++){let{$from:r,$to:i}=e[n]
;r.doc.nodesBetween(r.pos,i.pos,(e,n)=>{if(e.isAtom&&e.content.size&&e.isInline&&n>=r.pos&&n+e.nodeSize<=i.pos)return n+1>r.pos&&t.push(new mr(r,r.doc.resolve(n+1))),r=r.doc.resolve(n+1+e.content.size),!1}),r.pos<i.pos&&t.push(new mr(r,i))
}return t}(l)),s=r?!l.some(t=>n.doc.rangeHasMark(t.$from.pos,t.$to.pos,e)):!l.every(t=>{let n=!1
;return c.doc.nodesBetween(t.$from.pos,t.$to.pos,(r,i,a)=>{if(n)return!1;n=!e.isInSet(r.marks)&&!!a&&a.type.allowsMarkType(e)&&!(r.isText&&/^\s*$/.test(r.textBetween(Math.max(0,t.$from.pos-i),Math.min(r.nodeSize,t.$to.pos-i))))
}),!n});
for(let n=0
;n<l.length;n++){let{$from:r,$to:i}=l[n]
;if(!s)c.removeMark(r.pos,i.pos,e);
else{let n=r.pos
,o=i.pos
,s=r.nodeAfter
,l=i.nodeBefore
,u=a&&s&&s.isText?/^\s*/.exec(s.text)[0].length:0
,d=a&&l&&l.isText?/\s*$/.exec(l.text)[0].length:0
;n+u<o&&(n+=u,o-=d),c.addMark(n,o,e.create(t))
}}o(c.scrollIntoView())
}}return!0}}
function ra(...e){return function(t,n,r){for(let i=0
;i<e.length;i++)if(e[i](t,n,r))return!0;return!1}}
var ia=ra(n,r,pi)
,aa=ra(n,hi,gi)
,oa={Enter:ra(vi,xi,Si,Ci),"Mod-Enter":bi,Backspace:ia,"Mod-Backspace":ia,"Shift-Backspace":ia,Delete:aa,"Mod-Delete":aa,"Mod-a":wi}
,sa={"Ctrl-h":oa.Backspace,"Alt-Backspace":oa[`Mod-Backspace`],"Ctrl-d":oa.Delete,"Ctrl-Alt-Backspace":oa[`Mod-Delete`],"Alt-Delete":oa[`Mod-Delete`],"Alt-d":oa[`Mod-Delete`],"Ctrl-a":ea,"Ctrl-e":ta}
;for(let e
 in oa)sa[e]=oa[e];
typeof navigator<`u`?/Mac|iP(hone|[oa]d)/.test(navigator.platform):typeof os<`u`&&os.platform&&os.platform();
var ca=200
,L=function(){}
;L.prototype.append=function(e){return e.length?(e=L.from(e),!this.length&&e||e.length<ca&&this.leafAppend(e)||this.length<ca&&e.leafPrepend(this)||this.appendInner(e)):this},L.prototype.prepend=function(e){return e.length?L.from(e).append(this):this},L.prototype.appendInner=function(e){return new ua(this,e)},L.prototype.slice=function(e,t){return e===void 0&&(e=0),t===void 0&&(t=this.length),e>=t?L.empty:this.sliceInner(Math.max(0,e),Math.min(this.length,t))},L.prototype.get=function(e){if(!(e<0||e>=this.length))return this.getInner(e)},L.prototype.forEach=function(e,t,n){t===void 0&&(t=0),n===void 0&&(n=this.length),t<=n?this.forEachInner(e,t,n,0):this.forEachInvertedInner(e,t,n,0)
},L.prototype.map=function(e,t,n){t===void 0&&(t=0),n===void 0&&(n=this.length);
var r=[]
;return this.forEach(function(t,n){return r.push(e(t,n))},t,n),r},L.from=function(e){return e instanceof L?e:e&&e.length?new la(e):L.empty};
var la=function(e){function t(t){e.call(this),this.values=t
}
e&&(t.__proto__=e),t.prototype=Object.create(e&&e.prototype),t.prototype.constructor=t;
var n={length:{configurable:!0},depth:{configurable:!0}}
;return t.prototype.flatten=function(){return this.values},t.prototype.sliceInner=function(e,n){return e==0&&n==this.length?this:new t(this.values.slice(e,n))},t.prototype.getInner=function(e){return this.values[e]},t.prototype.forEachInner=function(e,t,n,r){for(var i=t
;i<n;i++)if(e(this.values[i],r+i)===!1)return!1},t.prototype.forEachInvertedInner=function(e,t,n,r){for(var i=t-1
;i>=n;i--)if(e(this.values[i],r+i)===!1)return!1},t.prototype.leafAppend=function(e){if(this.length+e.length<=ca)return new t(this.values.concat(e.flatten()))},t.prototype.leafPrepend=function(e){if(this.length+e.length<=ca)return new t(e.flatten().concat(this.values))},n.length.get=function(){return this.values.length},n.depth.get=function(){return 0},Object.defineProperties(t.prototype,n),t}(L)
;L.empty=new la([]);
var ua=function(e){function t(t,n){e.call(this),this.left=t,this.right=n,this.length=t.length+n.length,this.depth=Math.max(t.depth,n.depth)+1
}
return e&&(t.__proto__=e),t.prototype=Object.create(e&&e.prototype),t.prototype.constructor=t,t.prototype.flatten=function(){return this.left.flatten().concat(this.right.flatten())},t.prototype.getInner=function(e){return e<this.left.length?this.left.get(e):this.right.get(e-this.left.length)},t.prototype.forEachInner=function(e,t,n,r){var i=this.left.length
;if(t<i&&this.left.forEachInner(e,t,Math.min(n,i),r)===!1||n>i&&this.right.forEachInner(e,Math.max(t-i,0),Math.min(this.length,n)-i,r+i)===!1)return!1},t.prototype.forEachInvertedInner=function(e,t,n,r){var i=this.left.length
;if(t>i&&this.right.forEachInvertedInner(e,t-i,Math.max(n,i)-i,r+i)===!1||n<i&&this.left.forEachInvertedInner(e,Math.min(t,i),n,r)===!1)return!1},t.prototype.sliceInner=function(e,t){if(e==0&&t==this.length)return this;var n=this.left.length
;return t<=n?this.left.slice(e,t):e>=n?this.right.slice(e-n,t-n):this.left.slice(e,n).append(this.right.slice(0,t-n))},t.prototype.leafAppend=function(e){var n=this.right.leafAppend(e)
;if(n)return new t(this.left,n)},t.prototype.leafPrepend=function(e){var n=this.left.leafPrepend(e)
;if(n)return new t(n,this.right)},t.prototype.appendInner=function(e){return this.left.depth>=Math.max(this.right.depth,e.depth)+1?new t(this.left,new t(this.right,e)):new t(this,e)},t}(L)
,da=500
,fa=class e{constructor(e,t){this.items=e,this.eventCount=t
}
popEvent(t,n){if(this.eventCount==0)return null;let r=this.items.length
;for(;;r--)if(this.items.get(r-1).selection){--r;
break}let i
,a
;n&&(i=this.remapping(r,this.items.length),a=i.maps.length);
let o=t.tr
,s
,c
,l=[]
,u=[]
;return this.items.forEach((t,n)=>{if(!t.step)i||(i=this.remapping(r,n+1),a=i.maps.length),a--,u.push(t);
else{if(i){u.push(new pa(t.map));
let e=t.step.map(i.slice(a))
,n
;e&&o.maybeStep(e).doc&&(n=o.mapping.maps[o.mapping.maps.length-1],l.push(new pa(n,void 0,void 0,l.length+u.length))),a--,n&&i.appendMap(n,a)
}else o.maybeStep(t.step);
if(t.selection)return s=i?t.selection.map(i.slice(a)):t.selection,c=new e(this.items.slice(0,r).append(u.reverse().concat(l)),this.eventCount-1),!1}},this.items.length,0),{remaining:c,transform:o,selection:s}}
addTransform(t,n,r,i){let a=[]
,o=this.eventCount
,s=this.items
,c=!i&&s.length?s.get(s.length-1):null
;for(let e=0
;e<t.steps.length;e++){let r=t.steps[e].invert(t.docs[e])
,l=new pa(t.mapping.maps[e],r,n)
,u
;(u=c&&c.merge(l))&&(l=u,e?a.pop():s=s.slice(0,s.length-1)),a.push(l),n&&=(o++,void 0),i||(c=l)
}let l=o-r.depth
;return l>ha&&(s=function(e,t){let n
;return e.forEach((e,r)=>{if(e.selection&&t--==0)return n=r,!1}),e.slice(n)}(s,l),o-=l),new e(s.append(a),o)}
remapping(e,t){let n=new tn
;return this.items.forEach((t,r)=>{let i=t.mirrorOffset!=null&&r-t.mirrorOffset>=e?n.maps.length-t.mirrorOffset:void 0
;n.appendMap(t.map,i)
},e,t),n}
addMaps(t){return this.eventCount==0?this:new e(this.items.append(t.map(e=>new pa(e))),this.eventCount)}
rebased(t,n){if(!this.eventCount)return this;n=Math.min(this.items.length,n);
let r=[]
,i=this.items.length-n
,a=t.mapping
,o=t.steps.length
,s=this.eventCount
;this.items.forEach(e=>{e.selection&&s--
},i);
let c=n
;this.items.forEach(e=>{let n=a.getMirror(--c)
;if(n==null)return;o=Math.min(o,n);
let i=a.maps[n]
;if(e.step){let o=t.steps[n].invert(t.docs[n])
,l=e.selection&&e.selection.map(a.slice(c+1,n))
;l&&s++,r.push(new pa(i,o,l))
}else r.push(new pa(i))
},i);
let l=[]
;for(let e=n
;e<o;e++)l.push(new pa(a.maps[e]));
let u=this.items.slice(0,i).append(l).append(r)
,d=new e(u,s)
;return d.emptyItemCount()>da&&(d=d.compress(this.items.length-r.length)),d}
emptyItemCount(){let e=0
;return this.items.forEach(t=>{t.step||e++
}),e}
compress(t=this.items.length){let n=this.remapping(0,t)
,r=n.maps.length
,i=[]
,a=0
;return this.items.forEach((e,o)=>{if(o>=t)i.push(e),e.selection&&a++;
else if(e.step){let t=e.step.map(n.slice(r))
,o=t&&t.getMap()
;if(r--,o&&n.appendMap(o,r),t){let s=e.selection&&e.selection.map(n.slice(r))
;s&&a++;
let c=new pa(o.invert(),t,s)
,l
,u=i.length-1
;(l=i.length&&i[u].merge(c))?i[u]=l:i.push(c)
}}else e.map&&r--
},this.items.length,0),new e(L.from(i.reverse()),a)}
}
;fa.empty=new fa(L.empty,0);
var pa=class e{constructor(e,t,n,r){this.map=e,this.step=t,this.selection=n,this.mirrorOffset=r
}
merge(t){if(this.step&&t.step&&!t.selection){let n=t.step.merge(this.step)
;if(n)return new e(n.getMap().invert(),n,this.selection)}}
}
,ma=class{constructor(e,t,n,r,i,a){this.done=e,this.undone=t,this.prevRanges=n,this.prevTime=r,this.prevComposition=i,this.selectionMoved=a
}
}
,ha=20
;function ga(e){let t=[]
;for(let n=e.length-1
;n>=0&&t.length==0;n--)e[n].forEach((e,n,r,i)=>t.push(r,i));
return t}
function _a(e,t){if(!e)return null;let n=[]
;for(let r=0
;r<e.length;r+=2){let i=t.map(e[r],1)
,a=t.map(e[r+1],-1)
;i<=a&&n.push(i,a)
}return n}
var va=!1
,ya=null
;function ba(e){let t=e.plugins
;if(ya!=t){va=!1,ya=t;
for(let e=0
;e<t.length;e++)if(t[e].spec.historyPreserveItems){va=!0;
break}}return va}
function xa(e){return e.setMeta(Ca,!0)}
var Sa=new t(`history`)
,Ca=new t(`closeHistory`)
;function wa(e,t){return(n,r)=>{let i=Sa.getState(n)
;if(!i||(e?i.undone:i.done).eventCount==0)return!1;if(r){let a=function(e,t,n){let r=ba(t)
,i=Sa.get(t).spec.config
,a=(n?e.undone:e.done).popEvent(t,r)
;if(!a)return null;let o=a.selection.resolve(a.transform.doc)
,s=(n?e.done:e.undone).addTransform(a.transform,(e.selectionMoved?function(e,t){for(let n=0
;n<t.steps.length;n++){let r=t.mapping.maps[n]
,i=-1
;if(r.forEach((e,t)=>i=t),i<0){let e=t.steps[n]
;(e instanceof an||e instanceof on)&&(i=e.to)
}if(i>-1)return P.near(e.doc.resolve(i))}return e.selection}(t,a.transform):t.selection).getBookmark(),i,r)
,c=new ma(n?s:a.remaining,n?a.remaining:s,null,0,-1,!0)
;return a.transform.setSelection(o).setMeta(Sa,{redo:n,historyState:c})}(i,n,e)
;a&&r(t?a.scrollIntoView():a)
}return!0}}
var Ta=wa(!1,!0)
,Ea=wa(!0,!0)
,eo=class{constructor(e,t,n={}){this.match=e,this.match=e,this.handler=typeof t==`string`?function(e){return function(t,n,r,i){let a=e
;if(n[1]){let e=n[0].lastIndexOf(n[1])
;a+=n[0].slice(e+n[1].length),r+=e;
let t=r-i
;t>0&&(a=n[0].slice(e-t,e)+a,r=i)
}return t.tr.insertText(a,r,i)}}(t):t,this.undoable=n.undoable!==!1,this.inCode=n.inCode||!1,this.inCodeMark=n.inCodeMark!==!1
}
}
;function to(e,t,n,r,i,a){if(e.composing)return!1;let o=e.state
,s=o.doc.resolve(t)
,c=e.state.selection
,l=s.parent.textBetween(Math.max(0,s.parentOffset-500),s.parentOffset,null,`￼`)+r
,u=t==c.from&&n==c.to&&e.state.storedMarks||(t==n?s.marks():s.marksAcross(o.doc.resolve(n))||[])
;for(let c=0
;c<i.length;c++){let d=i[c]
;if(!d.inCodeMark&&u.some(e=>e.type.spec.code))continue;if(s.parent.type.spec.code){if(!d.inCode)continue}else if(d.inCode===`only`)continue;let f=d.match.exec(l)
;if(!f||f[0].length<r.length)continue;let p=t-(f[0].length-r.length)
;if(!d.inCodeMark){let e=!1
;if(o.doc.nodesBetween(p,s.pos,t=>{t.isInline&&t.marks.some(e=>e.type.spec.code)&&(e=!0)
}),e)continue}let m=d.handler(o,f,p,n,r)
;if(m)return d.undoable&&m.setMeta(a,{transform:m,from:t,to:n,text:r}),e.dispatch(m),!0}return!1}
var no=(e,t)=>{let n=e.plugins
;for(let r=0
;r<n.length;r++){let i=n[r]
,a
;if(i.spec.isInputRules&&(a=i.getState(e))){if(t){let n=e.tr
,r=a.transform
;for(let e=r.steps.length-1
;e>=0;e--)n.step(r.steps[e].invert(r.docs[e]));
if(a.text){let t=n.doc.resolve(a.from).marks()
;n.replaceWith(a.from,a.to,e.schema.text(a.text,t))
}else n.delete(a.from,a.to);
t(n)
}return!0}}return!1}
;new eo(/--$/,`—`,{inCodeMark:!1}),new eo(/\.\.\.$/,`…`,{inCodeMark:!1}),new eo(/(?:^|[\s\{\[\(\<'"\u2018\u201C])(")$/,`“`,{inCodeMark:!1}),new eo(/"$/,`”`,{inCodeMark:!1}),new eo(/(?:^|[\s\{\[\(\<'"\u2018\u201C])(')$/,`‘`,{inCodeMark:!1}),new eo(/'$/,`’`,{inCodeMark:!1});
function ro(e,t,n,r){let i
,a
;return t instanceof xe?a=t:(i=t,a=t.nodeType,n=t.getAttrs,r=t.joinPredicate),new eo(e,(e,t,i,o)=>{let s=n instanceof Function?n(t):n
,c=e.tr.delete(i,o)
,l=c.doc.resolve(i).blockRange()
,u=l&&_n(l,a,s)
;if(!u)return null;c.wrap(l,u);
let d=c.doc.resolve(i-1).nodeBefore
;return d&&d.type==a&&Cn(c.doc,i-1)&&(!r||r(t,d))&&c.join(i-1),c},i)}
for(var io={8:`Backspace`,9:`Tab`,10:`Enter`,12:`NumLock`,13:`Enter`,16:`Shift`,17:`Control`,18:`Alt`,20:`CapsLock`,27:`Escape`,32:` `,33:`PageUp`,34:`PageDown`,35:`End`,36:`Home`,37:`ArrowLeft`,38:`ArrowUp`,39:`ArrowRight`,40:`ArrowDown`,44:`PrintScreen`,45:`Insert`,46:`Delete`,59:`;`,61:`=`,91:`Meta`,92:`Meta`,106:`*`,107:`+`,108:`,`,109:`-`,110:`.`,111:`/`,144:`NumLock`,145:`ScrollLock`,160:`Shift`,161:`Shift`,162:`Control`,163:`Control`,164:`Alt`,165:`Alt`,173:`-`,186:`;`,187:`=`,188:`,`,189:`-`,190:`.`,191:`/`,192:"`",219:`[`,220:`\\`,221:`]`,222:`'`}
,ao={48:`)`,49:`!`,50:`@`,51:`#`,52:`$`,53:`%`,54:`^`,55:`&`,56:`*`,57:`(`,59:`:`,61:`+`,173:`_`,186:`:`,187:`+`,188:`<`,189:`_`,190:`>`,191:`?`,192:`~`,219:`{`,220:`|`,221:`}`,222:`"`}
,oo=typeof navigator<`u`&&/Mac/.test(navigator.platform)
,so=typeof navigator<`u`&&/MSIE \d|Trident\/(?:[7-9]|\d{2,})\..*rv:(\d+)/.exec(navigator.userAgent)
,co=0
;co<10;co++)io[48+co]=io[96+co]=String(co);
for(var co=1
;co<=24;co++)io[co+111]=`F`+co;
for(var co=65
;co<=90;co++)io[co]=String.fromCharCode(co+32),ao[co]=String.fromCharCode(co);
for(var lo
 in io)ao.hasOwnProperty(lo)||(ao[lo]=io[lo]);
var uo=typeof navigator<`u`&&/Mac|iP(hone|[oa]d)/.test(navigator.platform)
,fo=typeof navigator<`u`&&/Win/.test(navigator.platform)
;function po(e){let t=e.split(/-(?!$)/)
,n=t[t.length-1]
,r
,i
,a
,o
;n==`Space`&&(n=` `);
for(let e=0
;e<t.length-1;e++){let n=t[e]
;if(/^(cmd|meta|m)$/i.test(n))o=!0;
else if(/^a(lt)?$/i.test(n))r=!0;
else if(/^(c|ctrl|control)$/i.test(n))i=!0;
else if(/^s(hift)?$/i.test(n))a=!0;
else if(/^mod$/i.test(n))uo?o=!0:i=!0;
else throw Error(`Unrecognized modifier name: `+n)}return r&&(n=`Alt-`+n),i&&(n=`Ctrl-`+n),o&&(n=`Meta-`+n),a&&(n=`Shift-`+n),n}
function mo(e,t,n=!0){return t.altKey&&(e=`Alt-`+e),t.ctrlKey&&(e=`Ctrl-`+e),t.metaKey&&(e=`Meta-`+e),n&&t.shiftKey&&(e=`Shift-`+e),e}
function ho(e){return new oi({props:{handleKeyDown:function(e){let t=function(e){let t=Object.create(null)
;for(let n
 in e)t[po(n)]=e[n];
return t}(e)
;return function(e,n){let r=function(e){var t=!(oo&&e.metaKey&&e.shiftKey&&!e.ctrlKey&&!e.altKey||so&&e.shiftKey&&e.key&&e.key.length==1||e.key==`Unidentified`)&&e.key||(e.shiftKey?ao:io)[e.keyCode]||e.key||`Unidentified`
;return t==`Esc`&&(t=`Escape`),t==`Del`&&(t=`Delete`),t==`Left`&&(t=`ArrowLeft`),t==`Up`&&(t=`ArrowUp`),t==`Right`&&(t=`ArrowRight`),t==`Down`&&(t=`ArrowDown`),t}(n)
,i
,a=t[mo(r,n)]
;if(a&&a(e.state,e.dispatch,e))return!0;if(r.length==1&&r!=` `){if(n.shiftKey){let i=t[mo(r,n,!1)]
;if(i&&i(e.state,e.dispatch,e))return!0}if((n.altKey||n.metaKey||n.ctrlKey)&&!(fo&&n.ctrlKey&&n.altKey)&&(i=io[n.keyCode])&&i!=r){let r=t[mo(i,n)]
;if(r&&r(e.state,e.dispatch,e))return!0}}return!1}}(e)}})}
function go(e,t=null){return function(n,r){let{$from:i,$to:a}=n.selection
,o=i.blockRange(a)
;if(!o)return!1;let s=r?n.tr:null
;return _o(s,o,e,t)?(r&&r(s.scrollIntoView()),!0):!1}}
function _o(e,t,n,r=null){let i=!1
,a=t
,o=t.$from.doc
;if(t.depth>=2&&t.$from.node(t.depth-1).type.compatibleContent(n)&&t.startIndex==0){if(t.$from.index(t.depth-1)==0)return!1;let e=o.resolve(t.start-2)
;a=new k(e,e,t.depth),t.endIndex<t.parent.childCount&&(t=new k(t.$from,o.resolve(t.$to.end(t.depth)),t.depth)),i=!0
}let s=_n(a,n,r,t)
;return s?(e&&function(e,t,n,r,i){let a=d.empty
;for(let e=n.length-1
;e>=0;e--)a=d.from(n[e].type.create(n[e].attrs,a));
e.step(new fn(t.start-(r?2:0),t.end,t.start,t.end,new _(a,0,0),n.length,!0));
let o=0
;for(let e=0
;e<n.length;e++)n[e].type==i&&(o=e+1);
let s=n.length-o
,c=t.start+n.length-(r?2:0)
,l=t.parent
;for(let n=t.startIndex
,r=t.endIndex
,i=!0
;n<r;n++,i=!1)!i&&s&&xn(e.doc,c,s)&&(e.split(c,s),c+=2*s),c+=l.child(n).nodeSize;
return e}(e,t,s,i,n),!0):!1}
function vo(e,t){return e instanceof xe?t==e:e.indexOf(t)>-1}
function yo(e){return function(t,n){let{$from:r,$to:i}=t.selection
,a=r.blockRange(i,t=>t.childCount>0&&vo(e,t.firstChild.type))
;return a?n?vo(e,r.node(a.depth-1).type)?function(e,t,n){let r=e.tr
,i=n.end
,a=n.$to.end(n.depth)
,o=n.parent.child(n.endIndex-1).type
;i<a&&(r.step(new fn(i-1,a,i,a,new _(d.from(o.create(null,n.parent.copy())),1,0),1,!0)),n=new k(r.doc.resolve(n.$from.pos),r.doc.resolve(a),n.depth));
let s=gn(n)
;if(s==null)return!1;r.lift(n,s);
let c=r.doc.resolve(r.mapping.map(i,-1)-1)
;return Cn(r.doc,c.pos)&&c.nodeBefore.type==c.nodeAfter.type&&r.join(c.pos),t(r.scrollIntoView()),!0}(t,n,a):function(e,t,n){let r=e.tr
,i=n.parent
;for(let e=n.end
,t=n.endIndex-1
,a=n.startIndex
;t>a;t--)e-=i.child(t).nodeSize,r.delete(e-1,e+1);
let a=r.doc.resolve(n.start)
,o=a.nodeAfter
;if(r.mapping.map(n.end)!=n.start+a.nodeAfter.nodeSize)return!1;let s=n.startIndex==0
,c=n.endIndex==i.childCount
,l=a.node(-1)
,u=a.index(-1)
;if(!l.canReplace(u+ +!s,u+1,o.content.append(c?d.empty:d.from(i))))return!1;let f=a.pos
,p=f+o.nodeSize
;return r.step(new fn(f-+!!s,p+ +!!c,f+1,p-1,new _((s?d.empty:d.from(i.copy(d.empty))).append(c?d.empty:d.from(i.copy(d.empty))),+!s,+!c),+!s)),t(r.scrollIntoView()),!0}(t,n,a):!0:!1}}
var R=function(e){for(var t=0
;;t++)if(!(e=e.previousSibling))return t}
;function bo(e){let t=e.assignedSlot||e.parentNode
;return t&&t.nodeType==11?t.host:t}
var xo=null
;function So(e,t,n){let r=xo||=document.createRange()
;return r.setEnd(e,n??e.nodeValue.length),r.setStart(e,t||0),r}
function Co(e,t,n,r){return n&&(To(e,t,n,r,-1)||To(e,t,n,r,1))}
var wo=/^(img|br|input|textarea|hr)$/i
;function To(e,t,n,r,i){for(;;){if(e==n&&t==r)return!0;if(t==(i<0?0:z(e))){let n=e.parentNode
;if(!n||!B(n)||B(e)&&ns(e)||wo.test(e.nodeName)||e.contentEditable==`false`)return!1;t=R(e)+(i<0?0:1),e=n
}else if(B(e)){let n=e.childNodes[t+(i<0?-1:0)]
;if(B(n)&&n.contentEditable==`false`){if(n.pmViewDesc?.ignoreForSelection)t+=i;
else return!1}else if(B(n)&&ns(n)||wo.test(n.nodeName))return!1;else e=n,t=i<0?z(e):0
}else return!1}}
function z(e){return e.nodeType==3?e.nodeValue.length:e.childNodes.length}
function B(e){return e.nodeType==1}
function V(e){return e.nodeType==3}
function Eo(e,t){return t?e.contains(B(t)?t:t.parentNode):!1}
function es(e,t){for(;;){if(V(e)&&t)return e;if(B(e)&&t>0){if(e.contentEditable==`false`)return null;e=e.childNodes[t-1],t=z(e)
}else if(e.parentNode&&!ns(e,!0))t=R(e),e=e.parentNode;
else return null}}
function ts(e,t){for(;;){if(V(e)&&t<e.nodeValue.length)return e;if(B(e)&&t<e.childNodes.length){if(e.contentEditable==`false`)return null;e=e.childNodes[t],t=0
}else if(e.parentNode&&!ns(e,!0))t=R(e)+1,e=e.parentNode;
else return null}}
function ns(e,t=!1){let n
;for(let t=e
;t&&!(n=t.pmViewDesc);t=t.parentNode);return n&&n.node&&(!t||n.node.isBlock)&&(n.dom==e||n.contentDOM==e)}
function rs(e){return e.focusNode&&Co(e.focusNode,e.focusOffset,e.anchorNode,e.anchorOffset)}
function is(e,t){e.collapse(t.anchorNode,t.anchorOffset),(t.focusNode!=t.anchorNode||t.focusOffset!=t.anchorOffset)&&e.extend(t.focusNode,t.focusOffset)
}
var as=typeof navigator<`u`?navigator:null
,ss=typeof document<`u`?document:null
,cs=as&&as.userAgent||``
,ls=/gecko\/(\d+)/i.test(cs)&&!/edge?\//i.test(cs)
;ls&&+(/Firefox\/(\d+)/.exec(cs)||[0,0])[1];
var us=/Chrome\/(\d+)/.exec(cs)
,H=!!us
,ds=us?+us[1]:0
,U=!!as&&/Apple Computer/.test(as.vendor)
,fs=U?Number((/ Version\/(\d+(\.\d+)?)/.exec(cs)||[0,0])[1]):0
,ps=U&&(/Mobile\/\w+/.test(cs)||!!as&&as.maxTouchPoints>2)
,ms=ps||(as?/Mac/.test(as.platform):!1)
,hs=as?/Win/.test(as.platform):!1
,gs=/Android \d/.test(cs)
,_s=!!ss&&`webkitFontSmoothing`in ss.documentElement.style
,vs=_s?+(/\bAppleWebKit\/(\d+)/.exec(cs)||[0,0])[1]:0
;function ys(e){let t=e.defaultView&&e.defaultView.visualViewport
;return t?{left:0,right:t.width,top:0,bottom:t.height}:{left:0,right:e.documentElement.clientWidth,top:0,bottom:e.documentElement.clientHeight}}
function bs(e,t){return typeof e==`number`?e:e[t]}
function xs(e){let t=e.getBoundingClientRect()
,n=t.width/e.offsetWidth||1
,r=t.height/e.offsetHeight||1
;return{left:t.left,right:t.left+e.clientWidth*n,top:t.top,bottom:t.top+e.clientHeight*r}}
function Ss(e,t,n){for(;;)if(n<0?t:t<z(e)){if(V(e))return lc(So(e,t+(n<0?-1:0),t+ +(n>0)),-n);let r=e.childNodes[n<0?t-1:t]
;if(V(r))e=r,t=n<0?r.nodeValue.length:0;
else if(B(r))return lc(r,-n);else return null}else if(ns(e,!0)||!e.parentNode)return null;else t=R(e)+(n<0?0:1),e=e.parentNode
}
function Cs(e,t,n){if(!cc(t)&&t.left==0)return;let r=e.someProp(`scrollThreshold`)||0
,i=e.someProp(`scrollMargin`)||5
,a=e.dom.ownerDocument
;for(let o=n||e.dom
;o;){if(!B(o)){o=bo(o);
continue}let e=o==a.body
,n=e?ys(a):xs(o)
,s=0
,c=0
;if(t.top<n.top+bs(r,`top`)?c=-(n.top-t.top+bs(i,`top`)):t.bottom>n.bottom-bs(r,`bottom`)&&(c=t.bottom-t.top>n.bottom-n.top?t.top+bs(i,`top`)-n.top:t.bottom-n.bottom+bs(i,`bottom`)),t.left<n.left+bs(r,`left`)?s=-(n.left-t.left+bs(i,`left`)):t.right>n.right-bs(r,`right`)&&(s=t.right-n.right+bs(i,`right`)),s||c){if(e)a.defaultView.scrollBy(s,c);
else{let e=o.scrollLeft
,n=o.scrollTop
;c&&(o.scrollTop+=c),s&&(o.scrollLeft+=s);
let r=o.scrollLeft-e
,i=o.scrollTop-n
;t={left:t.left-r,top:t.top-i,right:t.right-r,bottom:t.bottom-i}
}}let l=e?`fixed`:getComputedStyle(o).position
;if(/^(fixed|sticky)$/.test(l))break;o=l==`absolute`?o.offsetParent:bo(o)
}}
function ws(e){let t=[]
,n=e.ownerDocument
;for(let r=e
;r&&(t.push({dom:r,top:r.scrollTop,left:r.scrollLeft}),e!=n);r=bo(r));return t}
function Ts({refDOM:e,refTop:t,stack:n}){let r=e?e.getBoundingClientRect().top:0
;Es(n,r==0?0:r-t)
}
function Es(e,t){for(let n=0
;n<e.length;n++){let{dom:r,top:i,left:a}=e[n]
;r.scrollTop!=i+t&&(r.scrollTop=i+t),r.scrollLeft!=a&&(r.scrollLeft=a)
}}
var ec=null
;function tc(e){if(e.setActive)return e.setActive();if(ec)return e.focus(ec);let t=ws(e)
;e.focus(ec==null?{get preventScroll(){return ec={preventScroll:!0},!0}}:void 0),ec||(ec=!1,Es(t,0))
}
function nc(e,t){let n
,r=2e8
,i
,a=0
,o=t.top
,s=t.top
,c
;for(let l=e.firstChild
,u=0
;l;l=l.nextSibling,u++){let e
;if(B(l)&&l.contentEditable!==`false`)e=l.getClientRects(),!e.length&&getComputedStyle(l).display==`contents`&&(e=rc(l));
else if(V(l))e=So(l).getClientRects();
else continue;for(let d=0
;d<e.length;d++){let f=e[d]
;if(f.top<=o&&f.bottom>=s){o=Math.max(f.bottom,o),s=Math.min(f.top,s);
let e=f.left>t.left?f.left-t.left:f.right<t.left?t.left-f.right:0
;if(e<r){n=l,r=e,i=e&&V(n)?{left:f.right<t.left?f.right:f.left,top:t.top}:t,B(l)&&e&&(a=u+ +(t.left>=(f.left+f.right)/2));
continue}}else if(f.top>t.top&&(!c||c.rect.top<f.top-20)){let e=ac(t.left,f)
;(!c||(!e==!c.dx?c.rect.top>f.top:!e))&&(c={node:l,rect:f,dx:e,index:u})
}!n&&(t.left>=f.right&&t.top>=f.top||t.left>=f.left&&t.top>=f.bottom)&&(a=u+1)
}}return!n&&c&&(n=c.node,i={left:Math.max(c.rect.left,Math.min(c.rect.right,t.left)),top:c.rect.top},a=c.index,r=c.dx),n&&V(n)?function(e,t){let n=e.nodeValue.length
,r=document.createRange()
,i
;for(let a=0
;a<n;a++){r.setEnd(e,a+1),r.setStart(e,a);
let n=lc(r,1)
;if(n.top!=n.bottom&&ic(t,n)){i={node:e,offset:a+ +(t.left>=(n.left+n.right)/2)};
break}}return r.detach(),i||{node:e,offset:0}}(n,i):!n||r?{node:e,offset:a}:nc(n,i)}
function rc(e){let t=[]
;for(let n=e.firstChild
;n;n=n.nextSibling){let e
;if(B(n)?(e=n.getClientRects(),e.length||(e=rc(n))):V(n)&&(e=So(n).getClientRects()),e)for(let n=0
;n<e.length;n++)t.push(e[n])
}return t}
function ic(e,t){return e.left>=t.left-1&&e.left<=t.right+1&&e.top>=t.top-1&&e.top<=t.bottom+1}
function ac(e,t){return e<t.left?t.left-e:e>t.right?e-t.right:0}
function oc(e,t,n){let r=Ss(e,t,-1)
,i=Ss(e,t,1)
;return r?i?r.bottom<=i.top?n.top>(r.bottom+i.top)/2?1:-1:ac(n.left,r)<ac(n.left,i)?-1:1:-1:1}
function sc(e,t,n){let r=e.childNodes.length
;if(r&&n.top<n.bottom)for(let i=Math.max(0,Math.min(r-1,Math.floor(r*(t.top-n.top)/(n.bottom-n.top))-2))
,a=i
;;){let n=e.childNodes[a]
;if(B(n)){let e=n.getClientRects()
;for(let r=0
;r<e.length;r++){let i=e[r]
;if(ic(t,i))return sc(n,t,i)}}if((a=(a+1)%r)==i)break}return e}
function cc(e){return e.top<e.bottom||e.left<e.right}
function lc(e,t){let n=e.getClientRects()
;if(n.length){let e=n[t<0?0:n.length-1]
;if(cc(e))return e}return Array.prototype.find.call(n,cc)||e.getBoundingClientRect()}
var uc=/[\u0590-\u05f4\u0600-\u06ff\u0700-\u08ac]/
;function dc(e,t,n){let{node:r,offset:i,atom:a}=e.docView.domFromPos(t,n<0?-1:1)
,o=_s||ls
;if(V(r)){if(o&&(uc.test(r.nodeValue)||(n<0?!i:i==r.nodeValue.length))){let e=lc(So(r,i,i),n)
;if(ls&&i&&/\s/.test(r.nodeValue[i-1])&&i<r.nodeValue.length){let t=lc(So(r,i-1,i-1),-1)
;if(t.top==e.top){let n=lc(So(r,i,i+1),-1)
;if(n.top!=e.top)return fc(n,n.left<t.left)}}return e}{let e=i
,t=i
,a=n<0?1:-1
;return n<0&&!i?(t++,a=-1):n>=0&&i==r.nodeValue.length?(e--,a=1):n<0?e--:t++,fc(lc(So(r,e,t),a),a<0)}}if(!e.state.doc.resolve(t-(a||0)).parent.inlineContent){if(a==null&&i&&(n<0||i==z(r))){let e=r.childNodes[i-1]
;if(B(e))return pc(e.getBoundingClientRect(),!1)}if(a==null&&i<z(r)){let e=r.childNodes[i]
;if(B(e))return pc(e.getBoundingClientRect(),!0)}return pc(r.getBoundingClientRect(),n>=0)}if(a==null&&i&&(n<0||i==z(r))){let e=r.childNodes[i-1]
,t=V(e)?So(e,z(e)-+!o):B(e)&&(e.nodeName!=`BR`||!e.nextSibling)?e:null
;if(t)return fc(lc(t,1),!1)}if(a==null&&i<z(r)){let e=r.childNodes[i]
;for(;e.pmViewDesc&&e.pmViewDesc.ignoreForCoords;)e=e.nextSibling;
let t=e?V(e)?So(e,0,+!o):B(e)?e:null:null
;if(t)return fc(lc(t,-1),!0)}return fc(lc(V(r)?So(r):r,-n),n>=0)}
function fc(e,t){if(e.width==0)return e;let n=t?e.left:e.right
;return{top:e.top,bottom:e.bottom,left:n,right:n}}
function pc(e,t){if(e.height==0)return e;let n=t?e.top:e.bottom
;return{top:n,bottom:n,left:e.left,right:e.right}}
function mc(e,t,n){let r=e.state
,i=e.root.activeElement
;r!=t&&e.updateState(t),i!=e.dom&&e.focus();
try{return n()}finally{r!=t&&e.updateState(r),i!=e.dom&&i&&i.focus()
}}
var hc=/[\u0590-\u08ac]/
,gc=null
,_c=null
,vc=!1
,yc=class{constructor(e,t,n,r){this.parent=e,this.children=t,this.dom=n,this.contentDOM=r,this.damage=0,n.pmViewDesc=this
}
matchesWidget(e){return!1}
matchesMark(e){return!1}
matchesNode(e,t,n){return!1}
matchesHack(e){return!1}
parseRule(e){return null}
stopEvent(e){return!1}
get size(){let e=0
;for(let t=0
;t<this.children.length;t++)e+=this.children[t].size;
return e}
get border(){return 0}
destroy(){this.parent=void 0,this.dom.pmViewDesc==this&&(this.dom.pmViewDesc=void 0);
for(let e=0
;e<this.children.length;e++)this.children[e].destroy()
}
posBeforeChild(e){for(let t=0
,n=this.posAtStart
;;t++){let r=this.children[t]
;if(r==e)return n;n+=r.size
}}
get posBefore(){return this.parent.posBeforeChild(this)}
get posAtStart(){return this.parent?this.parent.posBeforeChild(this)+this.border:0}
get posAfter(){return this.posBefore+this.size}
get posAtEnd(){return this.posAtStart+this.size-2*this.border}
localPosFromDOM(e,t,n){if(this.contentDOM&&Eo(this.contentDOM,e)){if(n<0){let n
,r
;if(e==this.contentDOM)n=e.childNodes[t-1];
else{for(;e.parentNode!=this.contentDOM;)e=e.parentNode;
n=e.previousSibling
}for(;n&&!((r=n.pmViewDesc)&&r.parent==this);)n=n.previousSibling;
return n?this.posBeforeChild(r)+r.size:this.posAtStart}{let n
,r
;if(e==this.contentDOM)n=e.childNodes[t];
else{for(;e.parentNode!=this.contentDOM;)e=e.parentNode;
n=e.nextSibling
}for(;n&&!((r=n.pmViewDesc)&&r.parent==this);)n=n.nextSibling;
return n?this.posBeforeChild(r):this.posAtEnd}}let r
;if(e==this.dom&&this.contentDOM)r=t>R(this.contentDOM);
else if(this.contentDOM&&this.contentDOM!=this.dom&&this.dom.contains(this.contentDOM)){let n=e.compareDocumentPosition(this.contentDOM)
;r=n&16?t>Array.from(e.childNodes).findIndex(e=>e.contains(this.contentDOM)):!(n&4)
}else if(this.dom.firstChild){if(t==0)for(let t=e
;;t=t.parentNode){if(t==this.dom){r=!1;
break}if(t.previousSibling)break}if(r==null&&t==e.childNodes.length)for(let t=e
;;t=t.parentNode){if(t==this.dom){r=!0;
break}if(t.nextSibling)break}}return r??n>0?this.posAtEnd:this.posAtStart}
nearestDesc(e,t=!1){for(let n=!0
,r=e
;r;r=r.parentNode){let i=this.getDesc(r)
,a
;if(i&&(!t||i.node)){if(n&&(a=i.nodeDOM)&&!(B(a)?Eo(a,e):a==e))n=!1;
else return i}}}
getDesc(e){let t=e.pmViewDesc
;for(let e=t
;e;e=e.parent)if(e==this)return t}
posFromDOM(e,t,n){for(let r=e
;r;r=r.parentNode){let i=this.getDesc(r)
;if(i)return i.localPosFromDOM(e,t,n)}return-1}
descAt(e){for(let t=0
,n=0
;t<this.children.length;t++){let r=this.children[t]
,i=n+r.size
;if(n==e&&i!=n){for(;!r.border&&r.children.length;)for(let e=0
;e<r.children.length;e++){let t=r.children[e]
;if(t.size){r=t;
break}}return r}if(e<i)return r.descAt(e-n-r.border);n=i
}}
domFromPos(e,t){if(!this.contentDOM)return{node:this.dom,offset:0,atom:e+1};let n=0
,r=0
;for(let t=0
;n<this.children.length;n++){let i=this.children[n]
,a=t+i.size
;if(a>e){r=e-t;
break}t=a
}if(r)return this.children[n].domFromPos(r-this.children[n].border,t);for(;n>0;n--){let e=this.children[n-1]
;if(e.size||!(e instanceof Ec||e instanceof bc&&e.side>=0))break}if(t<=0){let e
,r=!0
;for(;(e=n?this.children[n-1]:null)&&e.dom.parentNode!=this.contentDOM;n--,r=!1);return e&&t&&r&&!e.border&&!e.domAtom?e.domFromPos(e.size,t):{node:this.contentDOM,offset:e?R(e.dom)+1:0}}{let e
,r=!0
;for(;(e=n<this.children.length?this.children[n]:null)&&e.dom.parentNode!=this.contentDOM;n++,r=!1);return e&&r&&!e.border&&!e.domAtom?e.domFromPos(0,t):{node:this.contentDOM,offset:e?R(e.dom):this.contentDOM.childNodes.length}}}
parseRange(e,t,n=0){if(this.children.length==0)return{node:this.contentDOM,from:e,to:t,fromOffset:0,toOffset:this.contentDOM.childNodes.length};let r=-1
,i=-1
;for(let a=n
,o=0
;;o++){let n=this.children[o]
,s=a+n.size
;if(r==-1&&e<=s){let i=a+n.border
;if(e>=i&&t<=s-n.border&&n.node&&n.contentDOM&&this.contentDOM.contains(n.contentDOM))return n.parseRange(e,t,i);e=a;
for(let t=o
;t>0;t--){let n=this.children[t-1]
;if(n.size&&n.dom.parentNode==this.contentDOM&&!n.emptyChildAt(1)){r=R(n.dom)+1;
break}e-=n.size
}r==-1&&(r=0)
}if(r>-1&&(s>t||o==this.children.length-1)){t=s;
for(let e=o+1
;e<this.children.length;e++){let n=this.children[e]
;if(n.size&&n.dom.parentNode==this.contentDOM&&!n.emptyChildAt(-1)){i=R(n.dom);
break}t+=n.size
}i==-1&&(i=this.contentDOM.childNodes.length);
break}a=s
}return{node:this.contentDOM,from:e,to:t,fromOffset:r,toOffset:i}}
emptyChildAt(e){if(this.border||!this.contentDOM||!this.children.length)return!1;let t=this.children[e<0?0:this.children.length-1]
;return t.size==0||t.emptyChildAt(e)}
domAfterPos(e){let{node:t,offset:n}=this.domFromPos(e,0)
;if(!B(t)||n==t.childNodes.length)throw RangeError(`No node after pos `+e);return t.childNodes[n]}
ignoreMutation(e){return!this.contentDOM&&e.type!=`selection`}
get contentLost(){return this.contentDOM&&this.contentDOM!=this.dom&&!this.dom.contains(this.contentDOM)}
markDamage(e){e&&(this.damage|=e,this.markParentDamage())
}
markParentDamage(){for(let e=this
;;){let{parent:t}=e
;if(!t||t.damage&1)break;t.damage|=1,e=t
}}
get domAtom(){return!1}
get ignoreForCoords(){return!1}
get ignoreForSelection(){return!1}
isText(e){return!1}
}
,bc=class extends yc{constructor(e,t,n,r){let i
,a=t.type.toDOM
;if(typeof a==`function`&&(a=a(n,()=>{if(!i)return r;if(i.parent)return i.parent.posBeforeChild(i)})),!t.type.spec.raw){let e=B(a)?a:document.createElement(`span`)
;e!=a&&(e.appendChild(a),a=e),e.hasAttribute(`contenteditable`)||(e.contentEditable=`false`),e.classList.add(`ProseMirror-widget`)
}super(e,[],a,null),this.widget=t,this.widget=t,i=this
}
matchesWidget(e){return!this.damage&&e.type.eq(this.widget.type)}
parseRule(){return{ignore:!0}}
stopEvent(e){let t=this.widget.spec.stopEvent
;return t?t(e):!1}
ignoreMutation(e){return e.type!=`selection`||this.widget.spec.ignoreSelection}
destroy(){this.widget.type.destroy(this.dom),super.destroy()
}
get domAtom(){return!0}
get ignoreForSelection(){return!!this.widget.type.spec.relaxedSide}
get side(){return this.widget.type.side}
}
,xc=class extends yc{constructor(e,t,n,r){super(e,[],t,null),this.textDOM=n,this.text=r
}
get size(){return this.text.length}
localPosFromDOM(e,t){return e==this.textDOM?this.posAtStart+t:this.posAtStart+(t?this.size:0)}
domFromPos(e){return{node:this.textDOM,offset:e}}
ignoreMutation(e){return e.type===`characterData`&&e.target.nodeValue==e.oldValue}
}
,Sc=class e extends yc{constructor(e,t,n,r,i){super(e,[],n,r),this.mark=t,this.spec=i
}
static create(t,n,r,i){let a=i.nodeViews[n.type.name]
,o=a&&a(n,i,r)
;return o&&o.dom||(o=ft.renderSpec(document,n.type.spec.toDOM(n,r),null,n.attrs)),new e(t,n,o.dom,o.contentDOM||o.dom,o)}
parseRule(){return this.damage&4||this.mark.type.spec.reparseInView?null:{mark:this.mark.type.name,attrs:this.mark.attrs,contentElement:this.contentDOM}}
matchesMark(e){return!(this.damage&4)&&this.mark.eq(e)}
markDamage(e){var t
;this.damage|=e,(t=this.parent)==null||t.markDamage(2)
}
slice(t,n,r){let i=e.create(this.parent,this.mark,!0,r)
,a=this.children
,o=this.size
;n<o&&(a=fl(a,n,o,r)),t>0&&(a=fl(a,0,t,r));
for(let e=0
;e<a.length;e++)a[e].parent=i;
return i.children=a,i}
ignoreMutation(e){return this.spec.ignoreMutation?this.spec.ignoreMutation(e):super.ignoreMutation(e)}
destroy(){this.spec.destroy&&this.spec.destroy(),super.destroy()
}
}
,Cc=class e extends yc{constructor(e,t,n,r,i,a,o){super(e,[],i,a),this.node=t,this.outerDeco=n,this.innerDeco=r,this.nodeDOM=o
}
static create(t,n,r,i,a,o){let s=a.nodeViews[n.type.name]
,c
,l=s&&s(n,a,()=>{if(!c)return o;if(c.parent)return c.parent.posBeforeChild(c)},r,i)
,u=l&&l.dom
,d=l&&l.contentDOM
;if(n.isText){if(!u)u=document.createTextNode(n.text);
else if(!V(u))throw RangeError(`Text must be rendered as a DOM text node`)}else if(!u){let e=ft.renderSpec(document,n.type.spec.toDOM(n),null,n.attrs)
;({dom:u,contentDOM:d}=e)
}!d&&!n.isText&&u.nodeName!=`BR`&&(u.hasAttribute(`contenteditable`)||(u.contentEditable=`false`),n.type.spec.draggable&&(u.draggable=!0));
let f=u
;return u=sl(u,r,n),l?c=new el(t,n,r,i,u,d||null,f,l):n.isText?new Tc(t,n,r,i,u,f):new e(t,n,r,i,u,d||null,f)}
parseRule(e){if(this.node.type.spec.reparseInView)return null;let t={node:this.node.type.name,attrs:this.node.attrs}
;if(this.node.type.whitespace==`pre`&&(t.preserveWhitespace=`full`),!this.contentDOM)t.getContent=()=>this.node.content;
else if(!this.contentLost)t.contentElement=this.contentDOM;
else{for(let e=this.children.length-1
;e>=0;e--){let n=this.children[e]
;if(this.dom.contains(n.dom.parentNode)){t.contentElement=n.dom.parentNode;
break}}if(!t.contentElement){let n=e&&e.find(t=>B(t)&&e.indexOf(t.parentNode)<0&&this.dom.contains(t))
;n?t.contentElement=n:t.getContent=()=>d.empty
}}return t}
matchesNode(e,t,n){return!this.damage&&e.eq(this.node)&&cl(t,this.outerDeco)&&n.eq(this.innerDeco)}
get size(){return this.node.nodeSize}
get border(){return+!this.node.isLeaf}
updateChildren(e,t){let n=this.node.inlineContent
,r=t
,i=e.composing?this.localCompositionInfo(e,t):null
,a=i&&i.pos>-1?i:null
,o=i&&i.pos<0
,s=new ul(this,a&&a.node,e)
,c=this.node.inlineContent
,l=c&&this.node.isBlock
;(function(e,t,n,r){let i=t.locals(e)
,a=0
;if(i.length==0){for(let n=0
;n<e.childCount;n++){let o=e.child(n)
;r(o,i,t.forChild(a,o),n),a+=o.nodeSize
}return}let o=0
,s=[]
,c=null
;for(let l=0
;;){let u
,d
,f
,p
;for(;o<i.length&&i[o].to==a;){let e=i[o++]
;e.widget&&(u?(d||=[u]).push(e):u=e)
}if(u){if(d){d.sort(dl);
for(let e=0
;e<d.length;e++)n(d[e],l,!!c)
}else n(u,l,!!c)
}if(c)p=-1,f=c,c=null;
else if(l<e.childCount)p=l,f=e.child(l++);
else break;for(let e=0
;e<s.length;e++)s[e].to<=a&&s.splice(e--,1);
for(;o<i.length&&i[o].from<=a&&i[o].to>a;)s.push(i[o++]);
let m=a+f.nodeSize
;if(f.isText){let e=m
;o<i.length&&i[o].from<e&&(e=i[o].from);
for(let t=0
;t<s.length;t++)s[t].to<e&&(e=s[t].to);
e<m&&(c=f.cut(e-a),f=f.cut(0,e-a),m=e,p=-1)
}else for(;o<i.length&&i[o].to<m;)o++;
let h=f.isInline&&!f.isLeaf?s.filter(e=>!e.inline):s.slice()
;r(f,h,t.forChild(a,f),p),a=m
}})(this.node,this.innerDeco,(t,i,a)=>{t.spec.marks?s.syncToMarks(t.spec.marks,n,e,i):t.type.side>=0&&!a&&s.syncToMarks(i==this.node.childCount?h.none:this.node.child(i).marks,n,e,i),s.placeWidget(t,e,r)
},(t,a,u,d)=>{s.syncToMarks(t.marks,n,e,d),l&&t.isAtom&&!t.isText&&s.addHackNode(`IMG`,s.top);
let f
;s.findNodeMatch(t,a,u,d)||o&&e.state.selection.from>r&&e.state.selection.to<r+t.nodeSize&&(f=s.findIndexWithChild(i.node))>-1&&s.updateNodeAt(t,a,u,f,e,r)||s.updateNextNode(t,a,u,e,d,r)||s.addNode(t,a,u,e,r),r+=t.nodeSize,c&&(l=t.isAtom&&!t.isText)
}),s.syncToMarks([],n,e,0),this.node.isTextblock&&s.addTextblockHacks(),s.destroyRest(),(s.changed||this.damage&2)&&(a&&this.protectLocalComposition(e,a),tl(this.contentDOM,this.children,e),ps&&function(e){if(e.nodeName==`UL`||e.nodeName==`OL`){let t=e.style.cssText
;e.style.cssText=t+`; list-style: square !important`,window.getComputedStyle(e).listStyle,e.style.cssText=t
}}(this.dom))
}
localCompositionInfo(e,t){let{from:n,to:r}=e.state.selection
;if(!(e.state.selection instanceof F)||n<t||r>t+this.node.content.size)return null;let i=e.input.compositionNode
;if(!i||!this.dom.contains(i.parentNode))return null;if(this.node.inlineContent){let e=i.nodeValue
,a=function(e,t,n,r){for(let i=0
,a=0
;i<e.childCount&&a<=r;){let o=e.child(i++)
,s=a
;if(a+=o.nodeSize,!o.isText)continue;let c=o.text
;for(;i<e.childCount;){let t=e.child(i++)
;if(a+=t.nodeSize,!t.isText)break;c+=t.text
}if(a>=n){if(a>=r&&c.slice(r-t.length-s,r-s)==t)return r-t.length;let e=s<r?c.lastIndexOf(t,r-s-1):-1
;if(e>=0&&e+t.length+s>=n)return s+e;if(n==r&&c.length>=r+t.length-s&&c.slice(r-s,r-s+t.length)==t)return r}}return-1}(this.node.content,e,n-t,r-t)
;return a<0?null:{node:i,pos:a,text:e}}return{node:i,pos:-1,text:``}}
protectLocalComposition(e,{node:t,pos:n,text:r}){if(this.getDesc(t))return;let i=t
;for(;i.parentNode!=this.contentDOM;i=i.parentNode){for(;i.previousSibling;)i.parentNode.removeChild(i.previousSibling);
for(;i.nextSibling;)i.parentNode.removeChild(i.nextSibling);
i.pmViewDesc&&(i.pmViewDesc=void 0)
}let a=new xc(this,i,t,r)
;e.input.compositionNodes.push(a),this.children=fl(this.children,n,n+r.length,e,a)
}
update(e,t,n,r,i){return this.damage&4||!e.sameMarkup(this.node)?!1:(this.updateInner(e,t,n,r,i),!0)}
updateInner(e,t,n,r,i){this.updateOuterDeco(t),this.node=e,this.innerDeco=n,this.contentDOM&&this.updateChildren(r,i+1),this.damage=0
}
updateOuterDeco(e){if(cl(e,this.outerDeco))return;let t=!B(this.nodeDOM)
,n=this.dom
;this.dom=al(this.dom,this.nodeDOM,il(this.outerDeco,this.node,t),il(e,this.node,t)),this.dom!=n&&(n.pmViewDesc=void 0,this.dom.pmViewDesc=this),this.outerDeco=e
}
selectNode(){B(this.nodeDOM)&&(this.nodeDOM.classList.add(`ProseMirror-selectednode`),this.contentDOM||!this.node.type.spec.draggable)&&(this.nodeDOM.draggable=!0)
}
deselectNode(){B(this.nodeDOM)&&(this.nodeDOM.classList.remove(`ProseMirror-selectednode`),this.contentDOM||!this.node.type.spec.draggable)&&this.nodeDOM.removeAttribute(`draggable`)
}
get domAtom(){return this.node.isAtom}
}
;function wc(e,t,n,r,i,a){a?al(r,r,il(a,e,!1),il(t,e,!1)):sl(r,t,e);
let o=new Cc(void 0,e,t,n,r,r,r)
;return o.contentDOM&&o.updateChildren(i,0),o}
var Tc=class e extends Cc{constructor(e,t,n,r,i,a){super(e,t,n,r,i,null,a)
}
parseRule(){let e=this.nodeDOM.parentNode
;for(;e&&e!=this.dom&&!e.pmIsDeco;)e=e.parentNode;
return{skip:e||!0}}
update(e,t,n,r){return this.damage&4||this.damage&&!this.inParent()||!e.sameMarkup(this.node)?!1:(this.updateOuterDeco(t),(this.damage&8||e.text!=this.node.text)&&e.text!=this.nodeDOM.nodeValue&&(this.nodeDOM.nodeValue=e.text,r.trackWrites==this.nodeDOM&&(r.trackWrites=null)),this.node=e,this.damage=0,!0)}
inParent(){let e=this.parent.contentDOM
;for(let t=this.nodeDOM
;t;t=t.parentNode)if(t==e)return!0;return!1}
domFromPos(e){return{node:this.nodeDOM,offset:e}}
localPosFromDOM(e,t,n){return e==this.nodeDOM?this.posAtStart+Math.min(t,this.node.text.length):super.localPosFromDOM(e,t,n)}
ignoreMutation(e){return!1}
slice(t,n,r){let i=this.node.cut(t,n)
,a=document.createTextNode(i.text)
;return new e(this.parent,i,this.outerDeco,this.innerDeco,a,a)}
get domAtom(){return!1}
isText(e){return this.node.text==e}
}
,Ec=class extends yc{parseRule(){return{ignore:!0}}
matchesHack(e){return!this.damage&&this.dom.nodeName==e}
get domAtom(){return!0}
get ignoreForCoords(){return this.dom.nodeName==`IMG`}
}
,el=class extends Cc{constructor(e,t,n,r,i,a,o,s){super(e,t,n,r,i,a,o),this.spec=s
}
update(e,t,n,r,i){if(this.damage&4)return!1;if(this.spec.update&&(this.node.type==e.type||this.spec.multiType)){let a=this.spec.update(e,t,n)
;return a&&this.updateInner(e,t,n,r,i),a}return!this.contentDOM&&!e.isLeaf?!1:super.update(e,t,n,r,i)}
selectNode(){this.spec.selectNode?this.spec.selectNode():super.selectNode()
}
deselectNode(){this.spec.deselectNode?this.spec.deselectNode():super.deselectNode()
}
destroy(){this.spec.destroy&&this.spec.destroy(),super.destroy()
}
stopEvent(e){return this.spec.stopEvent?this.spec.stopEvent(e):!1}
ignoreMutation(e){return this.spec.ignoreMutation?this.spec.ignoreMutation(e):super.ignoreMutation(e)}
}
;function tl(e,t,n){let r=e.firstChild
,i=!1
;for(let a=0
;a<t.length;a++){let o=t[a]
,s=o.dom
;if(s.parentNode==e){for(;s!=r;)r=ll(r),i=!0;
r=r.nextSibling
}else i=!0,e.insertBefore(s,r);
if(o instanceof Sc){let t=r?r.previousSibling:e.lastChild
;tl(o.contentDOM,o.children,n),r=t?t.nextSibling:e.firstChild
}}for(;r;)r=ll(r),i=!0;
i&&n.trackWrites==e&&(n.trackWrites=null)
}
var nl=function(e){e&&(this.nodeName=e)
}
;nl.prototype=Object.create(null);
var rl=[new nl]
;function il(e,t,n){if(e.length==0)return rl;let r=n?rl[0]:new nl
,i=[r]
;for(let a=0
;a<e.length;a++){let o=e[a].type.attrs
;if(o){o.nodeName&&i.push(r=new nl(o.nodeName));
for(let e
 in o){let a=o[e]
;a!=null&&(n&&i.length==1&&i.push(r=new nl(t.isInline?`span`:`div`)),e==`class`?r.class=(r.class?r.class+` `:``)+a:e==`style`?r.style=(r.style?r.style+`;`:``)+a:e!=`nodeName`&&(r[e]=a))
}}}return i}
function al(e,t,n,r){if(n==rl&&r==rl)return t;let i=t
;for(let t=0
;t<r.length;t++){let a=r[t]
,o=n[t]
;if(t){let t
;o&&o.nodeName==a.nodeName&&i!=e&&(t=i.parentNode)&&t.nodeName.toLowerCase()==a.nodeName||(t=document.createElement(a.nodeName),t.pmIsDeco=!0,t.appendChild(i),o=rl[0]),i=t
}ol(i,o||rl[0],a)
}return i}
function ol(e,t,n){for(let r
 in t)r!=`class`&&r!=`style`&&r!=`nodeName`&&!(r in n)&&e.removeAttribute(r);
for(let r
 in n)r!=`class`&&r!=`style`&&r!=`nodeName`&&n[r]!=t[r]&&e.setAttribute(r,n[r]);
if(t.class!=n.class){let r=t.class?t.class.split(` `).filter(Boolean):[]
,i=n.class?n.class.split(` `).filter(Boolean):[]
;for(let t=0
;t<r.length;t++)i.indexOf(r[t])==-1&&e.classList.remove(r[t]);
for(let t=0
;t<i.length;t++)r.indexOf(i[t])==-1&&e.classList.add(i[t]);
e.classList.length==0&&e.removeAttribute(`class`)
}if(t.style!=n.style){if(t.style){let n=/\s*([\w\-\xa1-\uffff]+)\s*:(?:"(?:\\.|[^\\"])*"|'(?:\\.|[^\\'])*'|\(.*?\)|[^'"\(;])*/g
,r
;for(;r=n.exec(t.style);)e.style.removeProperty(r[1])
}n.style&&(e.style.cssText+=n.style)
}}
function sl(e,t,n){return al(e,e,rl,il(t,n,!B(e)))}
function cl(e,t){if(e.length!=t.length)return!1;for(let n=0
;n<e.length;n++)if(!e[n].type.eq(t[n].type))return!1;return!0}
function ll(e){let t=e.nextSibling
;return e.parentNode.removeChild(e),t}
var ul=class{constructor(e,t,n){this.lock=t,this.view=n,this.index=0,this.stack=[],this.changed=!1,this.top=e,this.preMatch=function(e,t){let n=t
,r=n.children.length
,i=[]
,a=e.childCount
,o=new Map
,s=[]
;e:for(;a>0;){let c
;for(;;)if(r){let e=n.children[r-1]
;if(e instanceof Sc)i.push(r-1),n=e,r=e.children.length;
else{c=e,r--;
break}}else if(n==t)break e;else r=i.pop(),n=n.parent;
let l=c.node
;if(l){if(l!=e.child(a-1))break;--a,o.set(c,a),s.push(c)
}}return{index:a,matched:o,matches:s.reverse()}}(e.node.content,e)
}
destroyBetween(e,t){if(e!=t){for(let n=e
;n<t;n++)this.top.children[n].destroy();
this.top.children.splice(e,t-e),this.changed=!0
}}
destroyRest(){this.destroyBetween(this.index,this.top.children.length)
}
syncToMarks(e,t,n,r){let i=0
,a=this.stack.length>>1
,o=Math.min(a,e.length)
;for(;i<o&&(i==a-1?this.top:this.stack[i+1<<1]).matchesMark(e[i])&&e[i].type.spec.spanning!==!1;)i++;
for(;i<a;)this.destroyRest(),this.top.damage=0,this.index=this.stack.pop(),this.top=this.stack.pop(),a--;
for(;a<e.length;){this.stack.push(this.top,this.index+1);
let i=-1
,o=this.top.children.length
;r<this.preMatch.index&&(o=Math.min(this.index+3,o));
for(let t=this.index
;t<o;t++){let n=this.top.children[t]
;if(n.matchesMark(e[a])&&!this.isLocked(n.dom)){i=t;
break}}if(i<0&&this.index<this.top.children.length){let t=this.top.children[this.index]
;t instanceof Sc&&!(t.damage&4)&&t.mark.type==e[a].type&&t.spec.update&&!this.isLocked(t.dom)&&t.spec.update(e[a])&&(t.mark=e[a],i=this.index,this.changed=!0)
}if(i>-1)i>this.index&&(this.changed=!0,this.destroyBetween(this.index,i)),this.top=this.top.children[this.index];
else{let r=Sc.create(this.top,e[a],t,n)
;this.top.children.splice(this.index,0,r),this.top=r,this.changed=!0
}this.index=0,a++
}}
findNodeMatch(e,t,n,r){let i=-1
,a
;if(r>=this.preMatch.index&&(a=this.preMatch.matches[r-this.preMatch.index]).parent==this.top&&a.matchesNode(e,t,n))i=this.top.children.indexOf(a,this.index);
else for(let r=this.index
,a=Math.min(this.top.children.length,r+5)
;r<a;r++){let a=this.top.children[r]
;if(a.matchesNode(e,t,n)&&!this.preMatch.matched.has(a)){i=r;
break}}return i<0?!1:(this.destroyBetween(this.index,i),this.index++,!0)}
updateNodeAt(e,t,n,r,i,a){let o=this.top.children[r]
;return o.damage&4&&o.dom==o.contentDOM&&(o.damage=2),o.update(e,t,n,i,a)?(this.destroyBetween(this.index,r),this.index++,!0):!1}
findIndexWithChild(e){for(;;){let t=e.parentNode
;if(!t)return-1;if(t==this.top.contentDOM){let t=e.pmViewDesc
;if(t){for(let e=this.index
;e<this.top.children.length;e++)if(this.top.children[e]==t)return e}return-1}e=t
}}
updateNextNode(e,t,n,r,i,a){for(let o=this.index
;o<this.top.children.length;o++){let s=this.top.children[o]
;if(s instanceof Cc){let c=this.preMatch.matched.get(s)
;if(c!=null&&c!=i)return!1;let l=s.dom
,u
,d=this.isLocked(l)&&!(e.isText&&s.node&&s.node.isText&&s.nodeDOM.nodeValue==e.text&&!(s.damage&4)&&cl(t,s.outerDeco))
;if(!d&&s.update(e,t,n,r,a))return this.destroyBetween(this.index,o),s.dom!=l&&(this.changed=!0),this.index++,!0;if(!d&&(u=this.recreateWrapper(s,e,t,n,r,a)))return this.destroyBetween(this.index,o),this.top.children[this.index]=u,u.contentDOM&&(u.damage|=2,u.updateChildren(r,a+1),u.damage=0),this.changed=!0,this.index++,!0;break}}return!1}
recreateWrapper(e,t,n,r,i,a){if(e.damage&3||t.isAtom||!e.children.length||!e.node.content.eq(t.content)||!cl(n,e.outerDeco)||!r.eq(e.innerDeco))return null;let o=Cc.create(this.top,t,n,r,i,a)
;if(o.contentDOM){o.children=e.children,e.children=[];
for(let e
 of o.children)e.parent=o
}return e.destroy(),o}
addNode(e,t,n,r,i){let a=Cc.create(this.top,e,t,n,r,i)
;a.contentDOM&&a.updateChildren(r,i+1),this.top.children.splice(this.index++,0,a),this.changed=!0
}
placeWidget(e,t,n){let r=this.index<this.top.children.length?this.top.children[this.index]:null
;if(r&&r.matchesWidget(e)&&(e==r.widget||!r.widget.type.toDOM.parentNode))this.index++;
else{let r=new bc(this.top,e,t,n)
;this.top.children.splice(this.index++,0,r),this.changed=!0
}}
addTextblockHacks(){let e=this.top.children[this.index-1]
,t=this.top
;for(;e instanceof Sc;)t=e,e=t.children[t.children.length-1];
(!e||!(e instanceof Tc)||/\n$/.test(e.node.text)||this.view.requiresGeckoHackNode&&/\s$/.test(e.node.text))&&((U||H)&&e&&e.dom.contentEditable==`false`&&this.addHackNode(`IMG`,t),this.addHackNode(`BR`,this.top))
}
addHackNode(e,t){if(t==this.top&&this.index<t.children.length&&t.children[this.index].matchesHack(e))this.index++;
else{let n=document.createElement(e)
;e==`IMG`&&(n.className=`ProseMirror-separator`,n.alt=``),e==`BR`&&(n.className=`ProseMirror-trailingBreak`);
let r=new Ec(this.top,[],n,null)
;t==this.top?t.children.splice(this.index++,0,r):t.children.push(r),this.changed=!0
}}
isLocked(e){return this.lock&&(e==this.lock||B(e)&&e.contains(this.lock.parentNode))}
}
;function dl(e,t){return e.type.side-t.type.side}
function fl(e,t,n,r,i){let a=[]
;for(let o=0
,s=0
;o<e.length;o++){let c=e[o]
,l=s
,u=s+=c.size
;l>=n||u<=t?a.push(c):(l<t&&a.push(c.slice(0,t-l,r)),i&&=(a.push(i),void 0),u>n&&a.push(c.slice(n-l,c.size,r)))
}return a}
function pl(e,t){let{$anchor:n,$head:r}=e.selection
,i=t>0?n.max(r):n.min(r)
,a=i.parent.inlineContent?i.depth?e.doc.resolve(t>0?i.after():i.before()):null:i
;return a&&P.findFrom(a,t)}
function ml(e,t){return e.dispatch(e.state.tr.setSelection(t).scrollIntoView()),!0}
function hl(e,t,n){let r=e.state.selection
;if(r instanceof F){if(n.indexOf(`s`)>-1){let{$head:n}=r
,i=n.textOffset?null:t<0?n.nodeBefore:n.nodeAfter
;if(!i||i.isText||!i.isLeaf)return!1;let a=e.state.doc.resolve(n.pos+i.nodeSize*(t<0?-1:1))
;return ml(e,new F(r.$anchor,a))}if(!r.empty)return!1;if(e.endOfTextblock(t>0?`forward`:`backward`)){let n=pl(e.state,t)
;return n&&n instanceof I?ml(e,n):!1}if(!ms||n.indexOf(`m`)<0){let n=r.$head
,i=n.textOffset?null:t<0?n.nodeBefore:n.nodeAfter
,a
;if(!i||i.isText)return!1;let o=t<0?n.pos-i.nodeSize:n.pos
;return i.isAtom||(a=e.docView.descAt(o))&&!a.contentDOM?I.isSelectable(i)?ml(e,new I(t<0?e.state.doc.resolve(n.pos-i.nodeSize):n)):ml(e,new F(e.state.doc.resolve(t<0?o:o+i.nodeSize))):!1}}else if(r instanceof I&&r.node.isInline)return ml(e,new F(t>0?r.$to:r.$from));else{let n=pl(e.state,t)
;return n?ml(e,n):!1}}
function gl(e,t){let n=e.pmViewDesc
;return n?n.size==0&&(t<0||e.nextSibling||e.nodeName!=`BR`):B(e)&&e.contentEditable==`false`}
function _l(e,t){return t<0?function(e){let t=e.domSel.readRange()
,n=t.focusNode
,r=t.focusOffset
;if(!n)return;let i
,a
,o=!1
;for(ls&&B(n)&&r<z(n)&&gl(n.childNodes[r],-1)&&(o=!0);;)if(r>0){if(!B(n))break;let e=n.childNodes[r-1]
;if(gl(e,-1))i=n,a=--r;
else if(V(e))n=e,r=n.nodeValue.length;
else break}else if(vl(n))break;else{let t=n.previousSibling
;for(;t&&gl(t,-1);)i=n.parentNode,a=R(t),t=t.previousSibling;
if(t)n=t,r=z(n);
else{if((n=n.parentNode)==e.dom)break;r=0
}}o?yl(e,n,r):i&&yl(e,i,a)
}(e):function(e){let t=e.domSel.readRange()
,n=t.focusNode
,r=t.focusOffset
;if(!n)return;let i=z(n)
,a
,o
;for(;;)if(r<i){if(!B(n))break;if(gl(n.childNodes[r],1))a=n,o=++r;
else break}else if(vl(n))break;else{let t=n.nextSibling
;for(;t&&gl(t,1);)a=t.parentNode,o=R(t)+1,t=t.nextSibling;
if(t)n=t,r=0,i=z(n);
else{if((n=n.parentNode)==e.dom)break;r=i=0
}}a&&yl(e,a,o)
}(e)}
function vl(e){for(let t=e
;t;t=t.parentNode){let e=t.pmViewDesc
;if(e)return e.node?e.node.isBlock:!1}return!1}
function yl(e,t,n){if(!V(t)){let e
,r
;(r=ts(t,n))?(t=r,n=0):(e=es(t,n))&&(t=e,n=e.nodeValue.length)
}let r=e.domSelection()
,i=e.domSel.readRange()
;if(!r)return;rs(i)?r.collapse(t,n):r.extend&&(r.collapse(i.anchorNode,i.anchorOffset),r.extend(t,n)),e.domSel.ignore();
let{state:a}=e
;setTimeout(()=>{e.state==a&&e.domSel.sync()
},50)
}
function bl(e,t){let n=e.state.doc.resolve(t)
;if(!(H||hs)&&n.parent.inlineContent){let r=e.coordsAtPos(t)
;if(t>n.start()){let n=e.coordsAtPos(t-1)
,i=(n.top+n.bottom)/2
;if(i>r.top&&i<r.bottom&&Math.abs(n.left-r.left)>1)return n.left<r.left?`ltr`:`rtl`}if(t<n.end()){let n=e.coordsAtPos(t+1)
,i=(n.top+n.bottom)/2
;if(i>r.top&&i<r.bottom&&Math.abs(n.left-r.left)>1)return n.left>r.left?`ltr`:`rtl`}}let r=e.dom
;for(let t=n.depth
;t>0;t--)if(n.node(t).isBlock){r=e.nodeDOM(n.before(t))||r;
break}return getComputedStyle(r).direction==`rtl`?`rtl`:`ltr`}
function xl(e,t,n){let r=e.state.selection
;if(r instanceof F&&!r.empty||n.indexOf(`s`)>-1||ms&&n.indexOf(`m`)>-1)return!1;let{$from:i,$to:a}=r
;if(!i.parent.inlineContent||e.endOfTextblock(t<0?`up`:`down`)){let n=pl(e.state,t)
;if(n&&n instanceof I)return ml(e,n)}if(!i.parent.inlineContent){let n=t<0?i:a
,o=r instanceof yr?P.near(n,t):P.findFrom(n,t)
;return o?ml(e,o):!1}return!1}
function Sl(e,t){if(!(e.state.selection instanceof F))return!0;let{$head:n,$anchor:r,empty:i}=e.state.selection
;if(!n.sameParent(r))return!0;if(!i)return!1;if(e.endOfTextblock(t>0?`forward`:`backward`))return!0;let a=!n.textOffset&&(t<0?n.nodeBefore:n.nodeAfter)
;if(a&&!a.isText){let r=e.state.tr
;return t<0?r.delete(n.pos-a.nodeSize,n.pos):r.delete(n.pos,n.pos+a.nodeSize),e.dispatch(r),!0}return!1}
function Cl(e,t,n){e.domObserver.stopped(()=>t.contentEditable=n)
}
function wl(e,t){e.someProp(`transformCopied`,n=>{t=n(t,e)
});
let n=[]
,{content:r,openStart:i,openEnd:a}=t
;for(;i>1&&a>1&&r.childCount==1&&r.firstChild.childCount==1;){i--,a--;
let e=r.firstChild
;n.push(e.type.name,e.attrs==e.type.defaultAttrs?null:e.attrs),r=e.content
}let o=e.someProp(`clipboardSerializer`)||ft.fromSchema(e.state.schema)
,s=ou()
,c=s.createElement(`div`)
;c.appendChild(o.serializeFragment(r,{document:s}));
let l=c.firstChild
,u
,d=0
;for(;l&&B(l)&&(u=au[l.nodeName.toLowerCase()]);){for(let e=u.length-1
;e>=0;e--){let t=s.createElement(u[e])
;for(;c.firstChild;)t.appendChild(c.firstChild);
c.appendChild(t),d++
}l=c.firstChild
}return l&&B(l)&&l.setAttribute(`data-pm-slice`,`${i} ${a}${d?` -${d}`:``} ${JSON.stringify(n)}`),{dom:c,text:e.someProp(`clipboardTextSerializer`,n=>n(t,e))||t.content.textBetween(0,t.content.size,`

`),slice:t}}
function Tl(e,t,n,r,i){let a=i.parent.type.spec.code
,o
,s
;if(!n&&!t)return null;let c=!!t&&(r||a||!n)
;if(c){if(e.someProp(`transformPastedText`,n=>{t=n(t,a||r,e)
}),a)return s=new _(d.from(e.state.schema.text(t.replace(/\r\n?/g,`
`))),0,0),e.someProp(`transformPasted`,t=>{s=t(s,e,!0)
}),s;let n=e.someProp(`clipboardTextParser`,n=>n(t,i,r,e))
;if(n)s=n;
else{let n=i.marks()
,{schema:r}=e.state
,a=ft.fromSchema(r)
;o=document.createElement(`div`),t.split(/(?:\r\n?|\n)+/).forEach(e=>{let t=o.appendChild(document.createElement(`p`))
;e&&t.appendChild(a.serializeNode(r.text(e,n)))
})
}}else e.someProp(`transformPastedHTML`,t=>{n=t(n,e)
}),o=function(e){let t=/^(\s*<meta [^>]*>)*/.exec(e)
;t&&(e=e.slice(t[0].length));
let n=ou()
,r=n.body
,i=/<([a-z][^>\s]+)/i.exec(e)
,a=i&&i[1].toLowerCase()
,o=a&&Object.prototype.hasOwnProperty.call(au,a)&&au[a]
;if(o&&(e=o.map(e=>`<`+e+`>`).join(``)+e+o.map(e=>`</`+e+`>`).reverse().join(``)),r.innerHTML=function(e){let t=window.trustedTypes
;if(!t)return e;if(!su){if(su=t.defaultPolicy)try{return su.createHTML(e)}catch{}su=t.createPolicy(`ProseMirrorClipboard`,{createHTML:e=>e})
}return su.createHTML(e)}(e),o)for(let e=0
;e<o.length;e++)r=r.querySelector(o[e])||r;
for(let e=0
;e<n.styleSheets.length;e++){let t=n.styleSheets[e]
;for(let e=0
;e<t.rules.length;e++){let n=t.rules[e]
;if(n instanceof CSSStyleRule){let e=r.querySelectorAll(n.selectorText)
;for(let t=0
;t<e.length;t++)e[t].style.cssText+=n.style.cssText
}}}return r}(n),_s&&function(e){let t=e.querySelectorAll(H?`span:not([class]):not([style])`:`span.Apple-converted-space`)
;for(let n=0
;n<t.length;n++){let r=t[n]
;r.childNodes.length==1&&r.textContent==`\xA0`&&r.parentNode&&r.parentNode.replaceChild(e.ownerDocument.createTextNode(` `),r)
}}(o);
let l=o&&o.querySelector(`[data-pm-slice]`)
,u=l&&/^(\d+) (\d+)(?: -(\d+))? (.*)/.exec(l.getAttribute(`data-pm-slice`)||``)
;if(u&&u[3])for(let e=+u[3]
;e>0;e--){let e=o.firstChild
;for(;e&&!B(e);)e=e.nextSibling;
if(!e)break;o=e
}if(s||=(e.someProp(`clipboardParser`)||e.someProp(`domParser`)||Ee.fromSchema(e.state.schema)).parseSlice(o,{preserveWhitespace:!!(c||u),context:i,ruleFromNode(e){return e.nodeName==`BR`&&!e.nextSibling&&e.parentNode&&!El.test(e.parentNode.nodeName)?{ignore:!0}:null}}),u)s=function(e,t){if(!e.size)return e;let n=e.content.firstChild.type.schema
,r
;try{r=JSON.parse(t)
}catch{return e}let{content:i,openStart:a,openEnd:o}=e
;for(let e=r.length-2
;e>=0;e-=2){let t=n.nodes[r[e]]
;if(!t||t.hasRequiredAttrs()||!t.createAndFill(null,i))break;try{i=d.from(t.create(r[e+1],i))
}catch{break}a++,o++
}return new _(i,a,o)}(iu(s,+u[1],+u[2]),u[4]);
else if((s=_.maxOpen(function(e,t){if(e.childCount<2)return e;for(let n=t.depth
;n>=0;n--){let r=t.node(n).contentMatchAt(t.index(n))
,i
,a=[]
;if(e.forEach(e=>{if(!a)return;let t=r.findWrapping(e.type)
,n
;if(!t)return a=null;if(n=a.length&&i.length&&tu(t,i,e,a[a.length-1],0))a[a.length-1]=n;
else{a.length&&(a[a.length-1]=nu(a[a.length-1],i.length));
let n=eu(e,t)
;a.push(n),r=r.matchType(n.type),i=t
}}),a)return d.from(a)}return e}(s.content,i),!0)).openStart||s.openEnd){let e=0
,t=0
;for(let t=s.content.firstChild
;e<s.openStart&&!t.type.spec.isolating;e++,t=t.firstChild);for(let e=s.content.lastChild
;t<s.openEnd&&!e.type.spec.isolating;t++,e=e.lastChild);s=iu(s,e,t)
}return e.someProp(`transformPasted`,t=>{s=t(s,e,r)
}),s}
var El=/^(a|abbr|acronym|b|cite|code|del|em|i|ins|kbd|label|output|q|ruby|s|samp|span|strong|sub|sup|time|u|tt|var)$/i
;function eu(e,t,n=0){for(let r=t.length-1
;r>=n;r--)e=t[r].create(null,d.from(e));
return e}
function tu(e,t,n,r,i){if(i<e.length&&i<t.length&&e[i]==t[i]){let a=tu(e,t,n,r.lastChild,i+1)
;if(a)return r.copy(r.content.replaceChild(r.childCount-1,a));if(r.contentMatchAt(r.childCount).matchType(i==e.length-1?n.type:e[i+1]))return r.copy(r.content.append(d.from(eu(n,e,i+1))))}}
function nu(e,t){if(t==0)return e;let n=e.content.replaceChild(e.childCount-1,nu(e.lastChild,t-1))
,r=e.contentMatchAt(e.childCount).fillBefore(d.empty,!0)
;return e.copy(n.append(r))}
function ru(e,t,n,r,i,a){let o=t<0?e.firstChild:e.lastChild
,s=o.content
;return e.childCount>1&&(a=0),i<r-1&&(s=ru(s,t,n,r,i+1,a)),i>=n&&(s=t<0?o.contentMatchAt(0).fillBefore(s,a<=i).append(s):s.append(o.contentMatchAt(o.childCount).fillBefore(d.empty,!0))),e.replaceChild(t<0?0:e.childCount-1,o.copy(s))}
function iu(e,t,n){return t<e.openStart&&(e=new _(ru(e.content,-1,t,e.openStart,0,e.openEnd),t,e.openEnd)),n<e.openEnd&&(e=new _(ru(e.content,1,n,e.openEnd,0,0),e.openStart,n)),e}
var au={thead:[`table`],tbody:[`table`],tfoot:[`table`],caption:[`table`],colgroup:[`table`],col:[`table`,`colgroup`],tr:[`table`,`tbody`],td:[`table`,`tbody`,`tr`],th:[`table`,`tbody`,`tr`]}
;function ou(){return document.implementation.createHTMLDocument(`title`)}
var su=null
,cu=class e{constructor(e,t,n,r){this.anchorNode=e,this.anchorOffset=t,this.focusNode=n,this.focusOffset=r
}
static from(t){return t instanceof e?t:new e(t.anchorNode,t.anchorOffset,t.focusNode,t.focusOffset)}
eq(e){return e.anchorNode==this.anchorNode&&e.anchorOffset==this.anchorOffset&&e.focusNode==this.focusNode&&e.focusOffset==this.focusOffset}
}
;cu.null=new cu(null,0,null,0);
var lu=class{constructor(e){this.view=e,this.range=cu.null,this.active=!1,this.synced=!1,this.suppress=!1,this.currentDocument=null,this.onSelectionChange=this.onSelectionChange.bind(this)
}
ensureListener(){let e=this.view.dom.ownerDocument
;e!=this.currentDocument&&(this.currentDocument&&this.currentDocument.removeEventListener(`selectionchange`,this.onSelectionChange),this.currentDocument=e,e.addEventListener(`selectionchange`,this.onSelectionChange))
}
destroy(){this.currentDocument&&=(this.currentDocument.removeEventListener(`selectionchange`,this.onSelectionChange),null),this.active=!1,this.range=cu.null
}
suppressChanges(){this.suppress=!0,setTimeout(()=>this.suppress=!1,50)
}
onSelectionChange(){if(this.suppress&&this.view.hasFocus())return this.sync();this.read()&&this.view.domObserver.flush(!1)
}
readRange(){let{view:e}=this
,t=e.dom.isConnected!==!1&&e.domSelection()
;return t?U&&e.root.nodeType===11&&function(e){let t=e.activeElement
;for(;t&&t.shadowRoot;)t=t.shadowRoot.activeElement;
return t}(e.dom.ownerDocument)==e.dom?cu.from(function(e,t){let n=uu(e,t)
;if(n)return du(e,n);let r
;function i(e){e.preventDefault(),e.stopImmediatePropagation(),r=e.getTargetRanges()[0]
}
return e.dom.addEventListener(`beforeinput`,i,!0),document.execCommand(`indent`),e.dom.removeEventListener(`beforeinput`,i,!0),r?du(e,r):null}(e,t)||t):cu.from(t):cu.null}
read(){this.ensureListener();
let e=xu(this.view)
;return e?this.range.eq(e)&&this.active&&this.synced?!1:(this.active=!0,this.range=e,this.synced=!1,!0):(this.active=!1,this.range=cu.null,!1)}
sync(e=!1){let{view:t}=this
;t.docView&&(this.ensureListener(),t.domObserver.stopped(()=>{{let e=t
,n=t.state.selection
;if(n instanceof I){let t=e.docView.descAt(n.from)
;t!=e.lastSelectedViewDesc&&(yu(e),t&&t.selectNode(),e.lastSelectedViewDesc=t)
}else yu(e)
}let n=t.state.selection
;if(t.input.mouseSelecting||pu(t)){let{desc:r,start:i}=mu(t.docView,n.from,n.to,0)
;t.cursorWrapper?function(e){let t=e.domSelection()
;if(!t)return;let n=e.cursorWrapper.dom
;n.nodeName==`IMG`?t.collapse(n.parentNode,R(n)+1):t.collapse(n,0)
}(t):r instanceof el&&r.spec.setSelection?r.spec.setSelection(n.anchor-i,n.head-i,t.root):function(e,t,n,r){let i=e.state.selection
,{anchor:a,head:o}=i
,s
,c
;hu&&!(i instanceof F)&&(i.$from.parent.inlineContent||(s=gu(e,i.from)),!i.empty&&!i.$from.parent.inlineContent&&(c=gu(e,i.to)));
let l=n.domFromPos(a-r,a>r?-1:1)
;(function(e,t,n,r,i,a){let o=!1
;if((ls||U)&&e==t){let{node:e,offset:t}=n
;if(V(e)){if((o=!!(t&&e.nodeValue[t-1]==`
`))&&t==e.nodeValue.length)for(let t=e
,i
;t;t=t.parentNode){if(i=t.nextSibling){i.nodeName==`BR`&&(n=r={node:i.parentNode,offset:R(i)+1});
break}let e=t.pmViewDesc
;if(e&&e.node&&e.node.isBlock)break}}else{let n=e.childNodes[t-1]
;o=n&&(n.nodeName==`BR`||n.contentEditable==`false`)
}}let s=i.domSel.readRange()
;if(ls&&s.focusNode&&s.focusNode!=r.node&&B(s.focusNode)){let e=s.focusNode.childNodes[s.focusOffset]
;e&&e.contentEditable==`false`&&(a=!0)
}if(!(a||o&&U)&&Co(n.node,n.offset,s.anchorNode,s.anchorOffset)&&Co(r.node,r.offset,s.focusNode,s.focusOffset))return;let c=i.domSelection()
,l=i.input.mouseSelecting
;if(l&&l.affinity&&e==t&&l.pos==e){let{affinity:e}=l
,{node:t,offset:n}=r
,a
,o=0
;if(V(t)&&(e>0?n<z(t):n>0)?(a=t,o=n+e):(a=(e>0?ts:es)(t,n))&&(o=e>0?1:a.nodeValue.length-1),a){c.collapse(a,o),c.modify(`move`,e>0?`backward`:`forward`,`lineboundary`);
let{focusNode:r,focusOffset:s}=c
;if(U&&i.root.nodeType==11){let e=uu(i,c)
;e&&(r=e.startContainer,s=e.startOffset)
}if(Co(t,n,r,s))return}}is(c,{focusNode:r.node,focusOffset:r.offset,anchorNode:n.node,anchorOffset:n.offset})
})(a,o,l,o==a?l:n.domFromPos(o-r,o>r?-1:1),e,t),hu&&(s&&vu(s),c&&vu(c))
}(t,e,r,i),this.synced=this.active=!0
}n.visible==t.dom.classList.contains(`ProseMirror-hideselection`)&&(n.visible?t.dom.classList.remove(`ProseMirror-hideselection`):(t.dom.classList.add(`ProseMirror-hideselection`),function(e){let t=e.dom.ownerDocument
;t.removeEventListener(`selectionchange`,e.input.hideSelectionGuard);
let n=e.domSel.readRange()
,r=n.anchorNode
,i=n.anchorOffset
;t.addEventListener(`selectionchange`,e.input.hideSelectionGuard=()=>{(n.anchorNode!=r||n.anchorOffset!=i)&&(t.removeEventListener(`selectionchange`,e.input.hideSelectionGuard),setTimeout(()=>{(!pu(e)||e.state.selection.visible)&&e.dom.classList.remove(`ProseMirror-hideselection`)
},20))
})
}(t))),this.range=this.readRange()
}))
}
ignore(e=this.readRange()){this.range=cu.from(e),this.synced=!0
}
deactivate(){this.range=cu.null,this.active=this.synced=!1
}
}
;function uu(e,t){if(!t.getComposedRanges)return null;let n=t.getComposedRanges(fs<19?e.root:{shadowRoots:[e.root]})
;return n.length?n[0]:null}
function du(e,t){let n=t.startContainer
,r=t.startOffset
,i=t.endContainer
,a=t.endOffset
,o=e.domAtPos(e.state.selection.anchor)
;return Co(o.node,o.offset,i,a)&&([n,r,i,a]=[i,a,n,r]),new cu(n,r,i,a)}
function fu(e,t,n=null){let r=e.state.doc
;if(!t.focusNode)return null;let i=e.docView.nearestDesc(t.focusNode)
,a=i&&i.size==0
,o=e.docView.posFromDOM(t.focusNode,t.focusOffset,1)
;if(o<0)return null;let s=r.resolve(o)
,c
,l
;if(rs(t)){for(c=o;i&&!i.node;)i=i.parent;
if(i&&i.node.isAtom&&I.isSelectable(i.node)&&i.parent&&!(i.node.isInline&&function(e,t,n){for(let r=t==0
,i=t==z(e)
;r||i;){if(e==n)return!0;let t=R(e)
;if(!(e=e.parentNode))return!1;r&&=t==0,i&&=t==z(e)-1
}return!1}(t.focusNode,t.focusOffset,i.dom))){let e=i.posBefore
;l=new I(o==e?s:r.resolve(e))
}else if(ls&&n==`key`&&o>e.state.selection.to&&B(t.focusNode)&&t.focusOffset==t.focusNode.childNodes.length&&i&&i.posAtStart>e.state.selection.to)for(let e=t.focusNode
;;e=e.parentNode){if(getComputedStyle(e).overflow!=`visible`){l=P.findFrom(r.resolve(i.posAtStart),1);
break}if(e==i.dom||e.nextSibling||!e.parentNode||!B(e.parentNode))break}}else{if(t instanceof e.dom.ownerDocument.defaultView.Selection&&t.rangeCount>1){let n=o
,i=o
;for(let r=0
;r<t.rangeCount;r++){let a=t.getRangeAt(r)
;n=Math.min(n,e.docView.posFromDOM(a.startContainer,a.startOffset,1)),i=Math.max(i,e.docView.posFromDOM(a.endContainer,a.endOffset,-1))
}if(n<0)return null;[c,o]=i==e.state.selection.anchor?[i,n]:[n,i],s=r.resolve(o)
}else c=e.docView.posFromDOM(t.anchorNode,t.anchorOffset,1);
if(c<0)return null}let u=r.resolve(c)
;if(!l){let t=n==`pointer`||e.state.selection.head<s.pos&&!a?1:-1
;l=bu(e,u,s,t)
}return l}
function pu(e){return e.editable?e.hasFocus():Su(e,e.domSel.readRange())&&(!document.activeElement||document.activeElement.contains(e.dom))}
function mu(e,t,n,r=0){for(let i=0
,a=r
;i<e.children.length;i++){let r=e.children[i]
,o=a+r.size
;if(t>a&&n<o)return mu(r,t,n,a+r.border);a=o
}return{desc:e,start:r}}
var hu=U||H&&ds<63
;function gu(e,t){let{node:n,offset:r}=e.docView.domFromPos(t,0)
,i=r<n.childNodes.length?n.childNodes[r]:null
,a=r?n.childNodes[r-1]:null
;if(U&&i&&i.contentEditable==`false`)return _u(i);if((!i||i.contentEditable==`false`)&&(!a||a.contentEditable==`false`)){if(i)return _u(i);if(a)return _u(a)}}
function _u(e){return e.contentEditable=`true`,U&&e.draggable&&(e.draggable=!1,e.wasDraggable=!0),e}
function vu(e){e.contentEditable=`false`,e.wasDraggable&&=(e.draggable=!0,null)
}
function yu(e){e.lastSelectedViewDesc&&=(e.lastSelectedViewDesc.parent&&e.lastSelectedViewDesc.deselectNode(),void 0)
}
function bu(e,t,n,r){let i=e.someProp(`createSelectionBetween`,r=>r(e,t,n))||F.between(t,n,r)
;return e.someProp(`adjustSelectionFromDOM`,t=>{i=t(e,i)
}),i}
function xu(e){if(e.editable&&!e.hasFocus())return null;let t=e.domSel.readRange()
;return t&&Su(e,t)?t:null}
function Su(e,t){if(!t.anchorNode)return!1;try{return Eo(e.dom,t.anchorNode)&&(e.editable||Eo(e.dom,t.focusNode))}catch{return!1}}
var W={}
,Cu={}
,wu={touchstart:!0,touchmove:!0,touchend:!0,touchcancel:!0}
,Tu=class{constructor(){this.shiftKey=!1,this.mouseDown=null,this.lastKeyCode=null,this.lastKeyCodeTime=0,this.lastKeyDispatched=!1,this.lastSelectionOrigin=null,this.lastSelectionTime=0,this.lastIOSEnter=0,this.lastIOSEnterFallbackTimeout=-1,this.lastFocus=0,this.lastTouch=0,this.activeTouch=null,this.lastChromeDelete=0,this.composing=!1,this.compositionNode=null,this.composingTimeout=-1,this.compositionNodes=[],this.compositionEndedAt=0,this.compositionID=1,this.mouseSelecting=null,this.badSafariComposition=!1,this.compositionPendingChanges=0,this.domChangeCount=0,this.eventHandlers=Object.create(null),this.hideSelectionGuard=null
}
}
;function Eu(e,t){e.input.lastSelectionOrigin=t,e.input.lastSelectionTime=Date.now()
}
function ed(e){e.someProp(`handleDOMEvents`,t=>{for(let n
 in t)e.input.eventHandlers[n]||e.dom.addEventListener(n,e.input.eventHandlers[n]=t=>td(e,t))
})
}
function td(e,t){return e.someProp(`handleDOMEvents`,n=>{let r=n[t.type]
;return r?r(e,t)||t.defaultPrevented:!1})}
function nd(e,t){if(!t.bubbles)return!0;if(t.defaultPrevented)return!1;for(let n=t.target
;n!=e.dom;n=n.parentNode)if(!n||n.nodeType==11||n.pmViewDesc&&n.pmViewDesc.stopEvent(t))return!1;return!0}
function rd(e,t){let{input:n}=e
;return n.lastKeyDispatched||e.composing?!1:(n.lastKeyDispatched=!0,typeof t==`string`&&(t=function(e,t){let n=document.createEvent(`Event`)
;return n.initEvent(`keydown`,!0,!0),n.keyCode=e,n.key=n.code=t,n}(t==`Backspace`?8:13,t)),e.someProp(`handleKeyDown`,n=>n(e,t)))}
Cu.keydown=(e,t)=>{if(e.input.shiftKey=t.keyCode==16||t.shiftKey,e.input.lastKeyCode=t.keyCode,e.input.lastKeyCodeTime=Date.now(),e.input.lastKeyDispatched=!1,!(gs&&H&&t.keyCode==13)){if(ps&&t.keyCode==13&&!t.ctrlKey&&!t.altKey&&!t.metaKey){let t=Date.now()
;e.input.lastIOSEnter=t,e.input.lastIOSEnterFallbackTimeout=setTimeout(()=>{e.input.lastIOSEnter==t&&(rd(e,`Enter`),e.input.lastIOSEnter=0)
},200)
}else t.keyCode!=229&&e.domObserver.forceFlush(!0),rd(e,t)||function(e,t){var n
;let r=t.keyCode
,i=(n=``,t.ctrlKey&&(n+=`c`),t.metaKey&&(n+=`m`),t.altKey&&(n+=`a`),t.shiftKey&&(n+=`s`),n)
;if(r==8||ms&&r==72&&i==`c`)return Sl(e,-1)||_l(e,-1);if(r==46&&!t.shiftKey||ms&&r==68&&i==`c`)return Sl(e,1)||_l(e,1);if(r==13||r==27)return!0;if(r==37&&!t.metaKey||ms&&r==66&&i==`c`){let t=r==37?bl(e,e.state.selection.from)==`ltr`?-1:1:-1
;return hl(e,t,i)||_l(e,t)}if(r==39&&!t.metaKey||ms&&r==70&&i==`c`){let t=r==39?bl(e,e.state.selection.from)==`ltr`?1:-1:1
;return hl(e,t,i)||_l(e,t)}return r==38||ms&&r==80&&i==`c`?xl(e,-1,i)||_l(e,-1):r==40||ms&&r==78&&i==`c`?function(e){if(!U||e.state.selection.$head.parentOffset>0)return!1;let{focusNode:t,focusOffset:n}=e.domSel.readRange()
;if(t&&B(t)&&n==0&&t.firstChild&&B(t.firstChild)&&t.firstChild.contentEditable==`false`){let n=t.firstChild
;Cl(e,n,`true`),setTimeout(()=>Cl(e,n,`false`),20)
}return!1}(e)||xl(e,1,i)||_l(e,1):!(i!=(ms?`m`:`c`)||r!=66&&r!=73&&r!=89&&r!=90)}(e,t)?t.preventDefault():Eu(e,`key`)
}},Cu.keyup=(e,t)=>{t.keyCode==16&&(e.input.shiftKey=!1)
},Cu.keypress=(e,t)=>{let n=t
;if(!n.charCode||n.ctrlKey&&!n.altKey||ms&&n.metaKey)return;if(e.someProp(`handleKeyPress`,t=>t(e,n))){n.preventDefault();
return}let r=e.state.selection
;if(!(r instanceof F)||!r.$from.sameParent(r.$to)){let t=String.fromCharCode(n.charCode)
,i=()=>e.state.tr.insertText(t).scrollIntoView().setMeta(`uiEvent`,`input`)
;!/[\r\n]/.test(t)&&!e.someProp(`handleTextInput`,n=>n(e,r.$from.pos,r.$to.pos,t,i))&&e.dispatch(i()),n.preventDefault()
}};
function id(e){return{left:e.clientX,top:e.clientY}}
function ad(e,t,n,r,i){if(r==-1)return!1;let a=e.state.doc.resolve(r)
;for(let r=a.depth+1
;r>0;r--)if(e.someProp(t,t=>r>a.depth?t(e,n,a.nodeAfter,a.before(r),i,!0):t(e,n,a.node(r),a.before(r),i,!1)))return!0;return!1}
function od(e,t,n){if(e.focused||e.focus(),e.state.selection.eq(t))return;let r=e.state.tr.setSelection(t)
;r.setMeta(`pointer`,!0),e.dispatch(r)
}
function sd(e,t,n,r,i){return ad(e,`handleClickOn`,t,n,r)||e.someProp(`handleClick`,n=>n(e,t,r))||(i?function(e,t){if(t==-1)return!1;let n=e.state.selection
,r
,i
;n instanceof I&&(r=n.node);
let a=e.state.doc.resolve(t)
;for(let e=a.depth+1
;e>0;e--){let t=e>a.depth?a.nodeAfter:a.node(e)
;if(I.isSelectable(t)){i=r&&n.$from.depth>0&&e>=n.$from.depth&&a.before(n.$from.depth+1)==n.$from.pos?a.before(n.$from.depth):a.before(e);
break}}return i!=null&&(od(e,I.create(e.state.doc,i)),!0)}(e,n):function(e,t){if(t==-1)return!1;let n=e.state.doc.resolve(t)
,r=n.nodeAfter
;return r&&r.isAtom&&I.isSelectable(r)?(od(e,new I(n)),!0):!1}(e,n))}
function cd(e,t,n,r){return ad(e,`handleDoubleClickOn`,t,n,r)||e.someProp(`handleDoubleClick`,n=>n(e,t,r))}
function ld(e,t,n,r){return ad(e,`handleTripleClickOn`,t,n,r)||e.someProp(`handleTripleClick`,n=>n(e,t,r))}
function ud(e,t,n){if(t==-1)return e.inlineContent?F.create(e,0,e.content.size):null;let r=e.resolve(t)
;for(let t=r.depth+1
;t>0;t--){let i=t>r.depth?r.nodeAfter:r.node(t)
,a=r.before(t)
;if(i.inlineContent)return F.create(e,a+1,a+1+i.content.size);if(n&&I.isSelectable(i))return I.create(e,a)}return null}
var dd=/[\w_\u00a1-\uffff]+/g
;try{dd=RegExp(`[\\p{L}\\p{N}_]+`,`gu`)
}catch{}function fd(e,t){let n=e.resolve(t)
,r=n.node()
;if(!r.inlineContent)return null;let i=``
,a=t
,o=t
;for(let e=n.indexAfter()
,o=!1
;e>0;e--){let s=r.child(e-1)
;if(!s.text)break;let c=a==t?t-n.posAtIndex(e-1):s.text.length
,l=c
;for(;l>0;l--)if(/\S/.test(s.text[l-1]))o=!0;
else if(o)break;if(i=s.text.slice(l,c)+i,a-=c-l,l||a<t-50)break}for(let e=n.index()
,a=!1
;e<r.childCount;e++){let s=r.child(e)
;if(!s.text)break;let c=o==t?t-n.posAtIndex(e):0
,l=c
;for(;l<s.text.length;l++)if(/\S/.test(s.text[l]))a=!0;
else if(a)break;if(i+=s.text.slice(c,l),o+=l-c,l<s.text.length||o>t+50)break}let s=a
,c=o
;if(Intl.Segmenter){for(let n
 of new Intl.Segmenter(void 0,{granularity:`word`}).segment(i))if(n.isWordLike){let r=n.index+a
,i=r+n.segment.length
;if(i<t)s=i;
else if(r>t){c=r;
break}else return F.create(e,r,i)}}else{dd.lastIndex=0;
for(let n
;n=dd.exec(i);){let r=n.index+a
,i=r+n[0].length
;if(i<t)s=i;
else if(r>t){c=r;
break}else return F.create(e,r,i)}}let l=i.slice(s-a,t-a)
,u=i.slice(t-a,c-a)
,d=/\S*$/.exec(l)[0].length
,f=/^\S*/.exec(u)[0].length
;if(d||f)return F.create(e,t-d,t+f);let p=/\s*$/.exec(l)[0].length
,m=/^\s*/.exec(u)[0].length
;return F.create(e,t-p,t+m)}
var pd=ms?`metaKey`:`ctrlKey`
;function md(e){return(typeof e.detail==`number`?e.detail:1)>=3?`tripleClick`:e.detail==2?`doubleClick`:`singleClick`}
W.mousedown=(e,t)=>{let n=Date.now()
,r=id(t)
;if(e.input.shiftKey=t.shiftKey,Td(e),e.input.lastTouch>n-300){let i=e.input.activeTouch
;if(e.input.activeTouch=null,i&&i.start>n-400&&Math.max(Math.abs(i.left-r.left),Math.abs(i.top-r.top))<10){let n=e.posAtCoords(r)
;n!=null&&sd(e,n.pos,n.inside,t,!1)&&t.preventDefault()
}return}e.input.mouseDown&&e.input.mouseDown.done();
let i=md(t)
,a=e.posAtCoords(r)
;if(a){if(t.button==0&&e.editable){if(!e.hasFocus()){tc(e.dom);
let t=e.root.activeElement
;t&&!t.contains(e.dom)&&t.blur()
}(e.input.mouseDown=new hd(e,a,t,i)).mightDrag||t.preventDefault()
}else Eu(e,`pointer`)
}},W.click=(e,t)=>{if(!e.editable){let n=md(t)
,r=e.posAtCoords(id(t))
;r&&(n==`singleClick`?sd:n==`doubleClick`?cd:ld)(e,r.pos,r.inside,t,!1)&&t.preventDefault()
}};
var hd=class{constructor(e,t,n,r){this.view=e,this.startPos=t,this.event=n,this.type=r,this.scrollSpeedX=0,this.scrollSpeedY=0,this.scrolling=-1,this.didMove=!1,this.lastPos=-1,this.anchorRange=null,this.startDoc=e.state.doc,this.selectNode=!!n[pd],this.extend=n.shiftKey,this.scrollParents=function(e){let t=e.ownerDocument
,n=null
,r=null
;for(let i=e
;i&&!(i==t.body||n&&r);)if(B(i))!r&&i.scrollHeight>i.clientHeight&&/scroll|auto/.test(getComputedStyle(i).overflowY)&&(r=i),!n&&i.scrollWidth>i.clientWidth&&/scroll|auto/.test(getComputedStyle(i).overflowX)&&(n=i),i=i.assignedSlot||i.parentNode;
else if(i.nodeType==11)i=i.host;
else break;return{x:n,y:r}}(e.dom),this.lastEvent=n,this.anchorDoc=this.startDoc;
let i=yd(e)
;if(this.extend){let t=e.state.selection
;this.anchorRange=t instanceof I?{from:t.from,to:t.to}:{from:t.anchor,to:t.anchor};
let n=t instanceof I?e.nodeDOM(t.from).getBoundingClientRect():e.coordsAtPos(t.anchor)
;this.anchorOffset={x:(n.left+n.right)/2-i.x,y:(n.top+n.bottom)/2-i.y}
}else this.anchorOffset={x:n.clientX-i.x,y:n.clientY-i.y};
if(r==`singleClick`){let{selection:r}=e.state
,i
,a
,o=!1
;if(r instanceof I&&r.from<=t.pos&&r.to>=t.pos)a=r.from,i=r.node,o=!0;
else if(t.inside>-1)i=e.state.doc.nodeAt(t.inside),a=t.inside;
else{let n=e.state.doc.resolve(t.pos)
;i=n.parent,a=n.depth?n.before():-1
}if(o||a>-1&&i.type.spec.draggable&&i.type.spec.selectable!==!1){let t=e.docView.descAt(a)?.nodeDOM
;this.mightDrag={node:i,elt:t,pos:a,addAttr:!1},t&&!t.draggable&&(this.mightDrag.addAttr=!0,e.domObserver.stopped(()=>t.draggable=!0))
}else this.mightDrag=function(e,t){let{selection:n}=e.state
;if(n.empty)return!1;let r=e.domSelection()
;if(!r||r.rangeCount==0)return!0;let i=r.getRangeAt(0).getClientRects()
;for(let e=0
;e<i.length;e++){let n=i[e]
;if(n.left<=t.clientX&&n.right>=t.clientX&&n.top<=t.clientY&&n.bottom>=t.clientY)return!0}return!1}(e,n)
}else this.mightDrag=!1;
let a=e.dom.ownerDocument
;a.addEventListener(`mouseup`,this.up=this.up.bind(this)),a.addEventListener(`mousemove`,this.move=this.move.bind(this)),this.mightDrag||this.select(this.startPos)
}
done(){let e=this.view.dom.ownerDocument
;e.removeEventListener(`mouseup`,this.up),e.removeEventListener(`mousemove`,this.move),this.view.input.mouseDown==this&&(this.view.input.mouseDown=null),typeof this.mightDrag==`object`&&this.mightDrag.addAttr&&this.view.domObserver.stopped(()=>this.mightDrag.elt.removeAttribute(`draggable`)),this.setScrollSpeed(0,0)
}
maybeRunHandler(e,t){return!!(this.type==`singleClick`?sd:this.type==`doubleClick`?cd:ld)(this.view,e.pos,e.inside,t,this.selectNode)}
up(e){if(this.done(),!this.view.dom.contains(e.target))return;let t=this.startPos
;this.view.state.doc!=this.startDoc&&(t=gd(this.view,e));
let n=!1
;this.didMove||(n=this.maybeRunHandler(t,e)),!n&&this.lastPos<0&&this.select(t),e.preventDefault()
}
move(e){if(e.buttons==0){this.done();
return}!this.didMove&&(Math.abs(this.event.x-e.clientX)>8||Math.abs(this.event.y-e.clientY)>8)&&(this.didMove=!0,this.mightDrag=!1),this.mightDrag||this.select(gd(this.view,e)),e.preventDefault(),this.lastEvent=e;
let t=0
,n=0
,r=this.view.dom.ownerDocument.defaultView||window
,i=0
,a=0
,o=r.innerWidth
,s=r.innerHeight
;this.scrollParents.x&&({left:i,right:o}=this.scrollParents.x.getBoundingClientRect()),this.scrollParents.y&&({top:a,bottom:s}=this.scrollParents.y.getBoundingClientRect()),e.clientX<=i+_d?t=-vd(i-e.clientX):e.clientX>=o-_d&&(t=vd(e.clientX-o)),e.clientY<=a+_d?n=-vd(a-e.clientY):e.clientY>=s-_d&&(n=vd(e.clientY-s)),this.setScrollSpeed(t,n)
}
select(e){if(e.pos==this.lastPos)return;let t=this.lastPos<0
;t||(this.didMove=!0),this.lastPos=e.pos;
let{view:n}=this
,{doc:r}=n.state
,i=this.type==`singleClick`?bd(n,r,e):this.type==`doubleClick`?fd(r,e.pos):ud(r,e.inside,t)
;i&&(t&&!this.extend?this.anchorRange=i:(!t||this.extend)&&(r.eq(this.anchorDoc)||this.restoreAnchor(),this.anchorRange&&this.anchorRange.from<i.from?i=bu(n,r.resolve(this.anchorRange.from),r.resolve(i.to)):this.anchorRange&&this.anchorRange.to>i.to&&(i=bu(n,r.resolve(this.anchorRange.to),r.resolve(i.from)))),t||!i.eq(n.state.selection))&&(n.input.mouseSelecting=e,n.dispatch(n.state.tr.setSelection(i).setMeta(`pointer`,!0)),n.input.mouseSelecting=null)
}
restoreAnchor(){let e=this.anchorRange
;if(!e)return;let t=this.anchorDoc
,n=this.view.state.doc
,r=t.content.findDiffStart(n.content)
,i
;if(!(r!=null&&r>=e.to)){if((i=t.content.findDiffEnd(n.content))&&i.a<=e.from){let r=n.content.size-t.content.size
;this.anchorRange={from:e.from+r,to:e.to+r}
}else{let e=yd(this.view)
,t=this.view.posAtCoords({left:this.anchorOffset.x+e.x,top:this.anchorOffset.y+e.y})
;this.anchorRange=t?this.type==`singleClick`?bd(this.view,n,t):this.type==`doubleClick`?fd(n,t.pos):ud(n,t.inside,!1):null
}}this.anchorDoc=n
}
setScrollSpeed(e,t){this.scrollSpeedX=e,this.scrollSpeedY=t,e||t?this.scrolling<0&&(this.scrolling=setInterval(()=>this.scroll(),50)):this.scrolling>-1&&(clearInterval(this.scrolling),this.scrolling=-1)
}
scroll(){var e
,t
;let{scrollSpeedX:n,scrollSpeedY:r}=this
;n&&(this.scrollParents.x&&(this.scrollParents.x.scrollLeft+=n),(e=this.view.dom.ownerDocument.defaultView)==null||e.scrollBy(n,0)),r&&(this.scrollParents.y&&(this.scrollParents.y.scrollTop+=r),(t=this.view.dom.ownerDocument.defaultView)==null||t.scrollBy(0,r)),this.mightDrag||this.select(gd(this.view,this.lastEvent))
}
}
;function gd(e,t){let n=e.dom.getBoundingClientRect()
;return e.posAtCoords({left:Math.max(n.left+3,Math.min(n.right-3,t.clientX)),top:Math.max(n.top+3,Math.min(n.bottom-3,t.clientY))})||(t.clientY<n.top||(window.getComputedStyle(e.dom).direction==`ltr`?t.clientX<n.left:t.clientX>n.right)?{pos:0,inside:-1,affinity:0}:{pos:e.state.doc.content.size,inside:-1,affinity:0})}
var _d=6
;function vd(e){return Math.max(0,e)*.7+8}
function yd(e){let t=e.dom.getBoundingClientRect()
;return{x:t.left-e.dom.scrollLeft,y:t.top-e.dom.scrollTop}}
function bd(e,t,n){if(n.inside>-1){let e=t.nodeAt(n.inside)
;if(e.isAtom&&I.isSelectable(e))return I.create(t,n.inside)}let r=t.resolve(n.pos)
;return bu(e,r,r,n.affinity)}
W.touchstart=(e,t)=>{e.input.lastTouch=Date.now(),Td(e),Eu(e,`pointer`);
let n=function(e){if(e.touches.length!=1)return null;let t=e.touches[0]
;return{left:t.clientX,top:t.clientY}}(t)
;n&&(e.input.activeTouch=Object.assign({start:Date.now()},n))
},W.touchmove=e=>{e.input.lastTouch=Date.now(),Eu(e,`pointer`)
},W.touchend=e=>{e.input.lastTouch=Date.now()
},W.touchcancel=e=>{e.input.lastTouch=Date.now(),e.input.activeTouch=null
},W.contextmenu=e=>Td(e);
var xd=gs?5e3:-1
;Cu.compositionstart=Cu.compositionupdate=e=>{if(!e.composing){e.domObserver.flush();
let{state:t}=e
,n=t.selection.$to
;if(t.selection instanceof F&&t.selection.empty&&(t.storedMarks||!n.textOffset&&n.parentOffset&&n.nodeBefore.marks.some(e=>e.type.spec.inclusive===!1)||H&&hs&&function(e){let{focusNode:t,focusOffset:n}=e.domSel.range
;if(!t||!B(t)||n>=t.childNodes.length)return!1;let r=t.childNodes[n]
;return B(r)&&r.contentEditable==`false`}(e)))e.markCursor=e.state.storedMarks||n.marks(),Td(e,!0),e.markCursor=null;
else if(Td(e,!t.selection.empty),ls&&e.domSel.active&&t.selection.empty&&n.parentOffset&&!n.textOffset&&n.nodeBefore.marks.length)for(let{focusNode:t,focusOffset:n}=e.domSel.range
;t&&B(t)&&n!=0;){let r=n<0?t.lastChild:t.childNodes[n-1]
;if(!r)break;if(V(r)){let t=e.domSelection()
;t&&t.collapse(r,r.nodeValue.length);
break}t=r,n=-1
}e.input.composing=!0
}Cd(e,xd)
},Cu.compositionend=(e,t)=>{e.composing&&Sd(e)
};
function Sd(e,t=!1){e.input.composing=!1,e.input.compositionEndedAt=Date.now(),e.input.compositionPendingChanges=e.domObserver.pendingRecords().length?e.input.compositionID:0,e.input.compositionNode=null,e.input.badSafariComposition?e.domObserver.forceFlush():e.input.compositionPendingChanges&&Promise.resolve().then(()=>e.domObserver.flush()),e.input.compositionID++,t?Td(e):Cd(e,20)
}
function Cd(e,t){clearTimeout(e.input.composingTimeout),t>-1&&(e.input.composingTimeout=setTimeout(()=>Td(e),t))
}
function wd(e){e.composing&&(e.input.composing=!1,e.input.compositionEndedAt=Date.now());
for(let t
;t=e.input.compositionNodes.pop();)t.markParentDamage()
}
function Td(e,t=!1){if(!(gs&&e.domObserver.flushingSoon>=0)&&(e.domObserver.forceFlush(),wd(e),t||e.docView&&e.docView.damage)){let n=fu(e,e.domSel.readRange())
,r=e.state.selection
;n&&!n.eq(r)?e.dispatch(e.state.tr.setSelection(n)):(e.markCursor||t)&&!r.$from.node(r.$from.sharedDepth(r.to)).inlineContent?e.dispatch(e.state.tr.deleteSelection()):e.updateState(e.state)
}}
var Ed=ps&&vs<604
;function ef(e,t,n,r,i){let a=Tl(e,t,n,r,e.state.selection.$from)
;if(e.someProp(`handlePaste`,t=>t(e,i,a||_.empty,r)))return!0;if(!a)return!1;let o=a.openStart==0&&a.openEnd==0&&a.content.childCount==1?a.content.firstChild:null
,s=o?e.state.tr.replaceSelectionWith(o,r):e.state.tr.replaceSelection(a)
;return e.dispatch(s.scrollIntoView().setMeta(`paste`,!0).setMeta(`uiEvent`,`paste`)),!0}
function tf(e){let t=e.getData(`text/plain`)||e.getData(`Text`)
;if(t)return t;let n=e.getData(`text/uri-list`)
;return n?n.replace(/\r?\n/g,` `):``}
W.copy=Cu.cut=(e,t)=>{let n=e.state.selection
,r=t.type==`cut`
;if(n.empty)return;let i=Ed?null:t.clipboardData
,{dom:a,text:o}=wl(e,n.content())
;i?(t.preventDefault(),i.clearData(),i.setData(`text/html`,a.innerHTML),i.setData(`text/plain`,o)):function(e,t){if(!e.dom.parentNode)return;let n=e.dom.parentNode.appendChild(document.createElement(`div`))
;n.appendChild(t),n.style.cssText=`position: fixed; left: -10000px; top: 10px`;
let r=getSelection()
,i=document.createRange()
;i.selectNodeContents(t),e.dom.blur(),r.removeAllRanges(),r.addRange(i),setTimeout(()=>{n.parentNode&&n.parentNode.removeChild(n),e.focus()
},50)
}(e,a),r&&e.dispatch(e.state.tr.deleteSelection().scrollIntoView().setMeta(`uiEvent`,`cut`))
},Cu.paste=(e,t)=>{if(e.composing&&!gs)return;let n=Ed?null:t.clipboardData
,r=e.input.shiftKey&&e.input.lastKeyCode!=45
;n&&ef(e,tf(n),n.getData(`text/html`),r,t)?t.preventDefault():function(e,t){if(!e.dom.parentNode)return;let n=e.input.shiftKey||e.state.selection.$from.parent.type.spec.code
,r=e.dom.parentNode.appendChild(document.createElement(n?`textarea`:`div`))
;n||(r.contentEditable=`true`),r.style.cssText=`position: fixed; left: -10000px; top: 10px`,r.focus();
let i=e.input.shiftKey&&e.input.lastKeyCode!=45
;setTimeout(()=>{e.focus(),r.parentNode&&r.parentNode.removeChild(r),n?ef(e,r.value,null,i,t):ef(e,r.textContent,r.innerHTML,i,t)
},50)
}(e,t)
};
var nf=class{constructor(e,t,n){this.slice=e,this.move=t,this.node=n
}
}
,rf=ms?`altKey`:`ctrlKey`
;function af(e,t){let n
;return e.someProp(`dragCopies`,e=>{n||=e(t)
}),n==null?!t[rf]:!n}
function of(e,t,n){if(!t.dataTransfer)return;let r=e.posAtCoords(id(t))
;if(!r)return;let i=e.state.doc.resolve(r.pos)
,a=n&&n.slice
;a?e.someProp(`transformPasted`,t=>{a=t(a,e,!1)
}):a=Tl(e,tf(t.dataTransfer),Ed?null:t.dataTransfer.getData(`text/html`),!1,i);
let o=!!(n&&af(e,t))
;if(e.someProp(`handleDrop`,r=>r(e,t,a||_.empty,o&&(n?.node||!0)))){t.preventDefault();
return}if(!a)return;t.preventDefault();
let s=a?function(e,t,n){let r=e.resolve(t)
;if(!n.content.size)return t;let i=n.content
;for(let e=0
;e<n.openStart;e++)i=i.firstChild.content;
for(let e=1
;e<=(n.openStart==0&&n.size?2:1);e++)for(let t=r.depth
;t>=0;t--){let n=t==r.depth?0:r.pos<=(r.start(t+1)+r.end(t+1))/2?-1:1
;for(let a=0
;a<2;a++){if(a){if(!n)break;n=-n
}let o=r.index(t)+ +(n>0)
,s=r.node(t)
,c=!1
;if(e==1)c=s.canReplace(o,o,i);
else{let e=s.contentMatchAt(o).findWrapping(i.firstChild.type)
;c=e&&s.canReplaceWith(o,o,e[0])
}if(c)return n==0?r.pos:n<0?r.before(t+1):r.after(t+1)}}return null}(e.state.doc,i.pos,a):i.pos
;s??=i.pos;
let c=e.state.tr
;if(o){let{node:e}=n
;e?e.replace(c):c.deleteSelection()
}let l=c.mapping.map(s)
,u=a.openStart==0&&a.openEnd==0&&a.content.childCount==1
,d=c.doc
;if(u?c.replaceRangeWith(l,l,a.content.firstChild):c.replaceRange(l,l,a),c.doc.eq(d))return;let f=c.doc.resolve(l)
;if(u&&I.isSelectable(a.content.firstChild)&&f.nodeAfter&&f.nodeAfter.sameMarkup(a.content.firstChild))c.setSelection(new I(f));
else{let t=c.mapping.map(s)
;c.mapping.maps[c.mapping.maps.length-1].forEach((e,n,r,i)=>t=i),c.setSelection(bu(e,f,c.doc.resolve(t)))
}e.focus(),e.dispatch(c.setMeta(`uiEvent`,`drop`))
}
W.dragstart=(e,t)=>{let n=e.input.mouseDown
;if(n&&n.done(),!t.dataTransfer)return;let r=e.state.selection
,i=r.empty?null:e.posAtCoords(id(t))
,a
;if(!(i&&i.pos>=r.from&&i.pos<=(r instanceof I?r.to-1:r.to))){if(n&&typeof n.mightDrag==`object`)a=I.create(e.state.doc,n.mightDrag.pos);
else if(t.target&&B(t.target)){let n=e.docView.nearestDesc(t.target,!0)
;n&&n.node.type.spec.draggable&&n!=e.docView&&(a=I.create(e.state.doc,n.posBefore))
}}let{dom:o,text:s,slice:c}=wl(e,(a||e.state.selection).content())
;(!t.dataTransfer.files.length||!H||ds>120)&&t.dataTransfer.clearData(),t.dataTransfer.setData(Ed?`Text`:`text/html`,o.innerHTML),t.dataTransfer.effectAllowed=`copyMove`,Ed||t.dataTransfer.setData(`text/plain`,s),e.dragging=new nf(c,af(e,t),a)
},W.dragend=e=>{let t=e.dragging
;window.setTimeout(()=>{e.dragging==t&&(e.dragging=null)
},50)
},Cu.dragover=Cu.dragenter=(e,t)=>t.preventDefault(),Cu.drop=(e,t)=>{try{of(e,t,e.dragging)
}finally{e.dragging=null
}},W.focus=e=>{if(e.input.lastFocus=Date.now(),!e.focused&&(e.domObserver.stopped(()=>e.dom.classList.add(`ProseMirror-focused`)),e.focused=!0,e.domSel.read(),!e.domSel.synced)){let t=e.domSel.range
;setTimeout(()=>{let n=e.domSel.readRange()
;n&&t.eq(n)&&e.domSel.sync()
},20)
}},W.blur=(e,t)=>{e.focused&&=(e.domObserver.stopped(()=>e.dom.classList.remove(`ProseMirror-focused`)),t.relatedTarget&&e.dom.contains(t.relatedTarget)&&e.domSel.deactivate(),!1)
},W.beforeinput=(e,t)=>{if(gs&&t.inputType==`deleteContentBackward`){e.domObserver.flushSoon();
let{domChangeCount:t}=e.input
;setTimeout(()=>{if(e.input.domChangeCount!=t||e.domObserver.pendingRecords().length||(e.dom.blur(),e.focus(),rd(e,`Backspace`)))return;let{$cursor:n}=e.state.selection
;n&&n.pos>0&&e.dispatch(e.state.tr.delete(n.pos-1,n.pos).scrollIntoView().setMeta(`uiEvent`,`input`))
},50)
}};
for(let e
 in Cu)W[e]=Cu[e];
function sf(e,t){if(e==t)return!0;for(let n
 in e)if(e[n]!==t[n])return!1;for(let n
 in t)if(!(n in e))return!1;return!0}
var cf=class{constructor(e){this.frag=e,this.index=0,this.off=0
}
nodeAt(e){for(;this.off<=e&&this.index<this.frag.childCount;){let t=this.frag.child(this.index)
;if(this.off==e)return t;this.off+=t.nodeSize,this.index++
}return null}
}
,lf=class e{constructor(e,t){this.toDOM=e,this.spec=t||mf,this.side=this.spec.side||0
}
map(e,t,n,r){let{pos:i,deleted:a}=e.mapResult(t.from+r,this.side<0?-1:1)
;return a?null:new ff(i-n,i-n,this)}
valid(){return!0}
eq(t){return this==t||t instanceof e&&(this.spec.key&&this.spec.key==t.spec.key||this.toDOM==t.toDOM&&sf(this.spec,t.spec))}
destroy(e){this.spec.destroy&&this.spec.destroy(e)
}
}
,uf=class e{constructor(e,t){this.attrs=e,this.spec=t||mf
}
map(e,t,n,r){let i=e.map(t.from+r,this.spec.inclusiveStart?-1:1)-n
,a=e.map(t.to+r,this.spec.inclusiveEnd?1:-1)-n
;return i>=a?null:new ff(i,a,this)}
valid(e,t){return t.from<t.to}
eq(t){return this==t||t instanceof e&&sf(this.attrs,t.attrs)&&sf(this.spec,t.spec)}
static is(t){return t.type instanceof e}
destroy(){}
}
,df=class e{constructor(e,t){this.attrs=e,this.spec=t||mf
}
map(e,t,n,r){let i=e.mapResult(t.from+r,1)
;if(i.deleted)return null;let a=e.mapResult(t.to+r,-1)
;return a.deleted||a.pos<=i.pos?null:new ff(i.pos-n,a.pos-n,this)}
valid(e,t,n){let r=n.nodeAt(t.from)
;return!!r&&!r.isText&&t.from+r.nodeSize==t.to}
eq(t){return this==t||t instanceof e&&sf(this.attrs,t.attrs)&&sf(this.spec,t.spec)}
destroy(){}
}
,ff=class e{constructor(e,t,n){this.from=e,this.to=t,this.type=n
}
copy(t,n){return new e(t,n,this.type)}
eq(e,t=0){return this.type.eq(e.type)&&this.from+t==e.from&&this.to+t==e.to}
map(e,t,n){return this.type.map(e,this,t,n)}
static widget(t,n,r){return new e(t,t,new lf(n,r))}
static inline(t,n,r,i){return new e(t,n,new uf(r,i))}
static node(t,n,r,i){return new e(t,n,new df(r,i))}
get spec(){return this.type.spec}
get inline(){return this.type instanceof uf}
get widget(){return this.type instanceof lf}
}
,pf=[]
,mf={}
,hf=class e{constructor(e,t){this.local=e.length?e:pf,this.children=t.length?t:pf
}
static create(e,t){return t.length?xf(t,e,0,mf):G}
find(e,t,n){let r=[]
;return this.findInner(e??0,t??1e9,r,0,n),r}
findInner(e,t,n,r,i){for(let a=0
;a<this.local.length;a++){let o=this.local[a]
;if(o.from>t)break;o.to>=e&&(!i||i(o.spec))&&n.push(o.copy(o.from+r,o.to+r))
}for(let a=0
;a<this.children.length&&!(this.children[a]>=t);a+=3)if(this.children[a+1]>e){let o=this.children[a]+1
;this.children[a+2].findInner(e-o,t-o,n,r+o,i)
}}
map(e,t,n){if(this==G||e.maps.length==0)return this;let r=Et.empty
;for(let t=e.from
;t<e.to;t++)r=r.compose(e.maps[t]);
return this.mapInner(t,0,0,{mapping:e,composed:r,onRemove:n?.onRemove??(()=>{})})}
mapInner(t,n,r,i){let a
;if(this.local.length){let e=new cf(t.content)
;for(let o=0
;o<this.local.length;o++){let s=this.local[o].map(i.mapping,n,r)
;s&&s.type.valid(t,s,e)?(a||=[]).push(s):i.onRemove&&i.onRemove(this.local[o].spec)
}}return this.children.length?_f(this.children,a||[],t,n,r,i):a?new e(a.sort(Sf),pf):G}
add(t,n){return n.length?this==G?e.create(t,n):this.addInner(t,n,0):this}
addInner(t,n,r){let i
,a=0
;t.forEach((e,t)=>{let o=t+r
,s
;if(s=yf(n,e,o)){for(i||=this.children.slice();a<i.length&&i[a]<t;)a+=3;
i[a]==t?i[a+2]=i[a+2].addInner(e,s,o+1):i.splice(a,0,t,t+e.nodeSize,xf(s,e,o+1,mf)),a+=3
}});
let o=vf(a?bf(n):n,-r).sort(Sf)
;if(o.length){let e=new cf(t.content)
;for(let n=0
;n<o.length;n++)o[n].type.valid(t,o[n],e)||o.splice(n--,1)
}return new e(o.length?this.local.concat(o).sort(Sf):this.local,i||this.children)}
remove(e){return e.length==0||this==G?this:this.removeInner(e,0)}
removeInner(t,n){let r=this.children
,i=this.local
;for(let e=0
;e<r.length;e+=3){let i
,a=r[e]+n
,o=r[e+1]+n
;for(let e=0
,n
;e<t.length;e++)(n=t[e])&&n.from>a&&n.to<o&&(t[e]=null,(i||=[]).push(n));
if(!i)continue;r==this.children&&(r=this.children.slice());
let s=r[e+2].removeInner(i,a+1)
;s==G?(r.splice(e,3),e-=3):r[e+2]=s
}if(i.length){for(let e=0
,r
;e<t.length;e++)if(r=t[e])for(let e=0
;e<i.length;e++)i[e].eq(r,n)&&(i==this.local&&(i=this.local.slice()),i.splice(e--,1))
}return r==this.children&&i==this.local?this:i.length||r.length?new e(i,r):G}
forChild(t,n){if(this==G)return this;if(n.isLeaf)return e.empty;let r
,i
,a=0
,o=this.children.length/3
;for(;a<o;){let e=a+o>>>1
,n=e*3
,i=this.children[n]
;if(i<t)a=e+1;
else if(i>t)o=e;
else{r=this.children[n+2];
break}}let s=t+1
,c=s+n.content.size
;for(let e=0
;e<this.local.length;e++){let t=this.local[e]
;if(t.from<c&&t.to>s&&t.type instanceof uf){let e=Math.max(s,t.from)-s
,n=Math.min(c,t.to)-s
;e<n&&(i||=[]).push(t.copy(e,n))
}}if(i){let t=new e(i.sort(Sf),pf)
;return r?new gf([t,r]):t}return r||G}
eq(t){if(this==t)return!0;if(!(t instanceof e)||this.local.length!=t.local.length||this.children.length!=t.children.length)return!1;for(let e=0
;e<this.local.length;e++)if(!this.local[e].eq(t.local[e]))return!1;for(let e=0
;e<this.children.length;e+=3)if(this.children[e]!=t.children[e]||this.children[e+1]!=t.children[e+1]||!this.children[e+2].eq(t.children[e+2]))return!1;return!0}
locals(e){return Cf(this.localsInner(e))}
localsInner(e){if(this==G)return pf;if(e.inlineContent||!this.local.some(uf.is))return this.local;let t=[]
;for(let e=0
;e<this.local.length;e++)this.local[e].type instanceof uf||t.push(this.local[e]);
return t}
forEachSet(e){e(this)
}
}
;hf.empty=new hf([],[]),hf.removeOverlap=Cf;
var G=hf.empty
,gf=class e{constructor(e){this.members=e
}
map(t,n){let r=this.members.map(e=>e.map(t,n,mf))
;return e.from(r)}
forChild(t,n){if(n.isLeaf)return hf.empty;let r=[]
;for(let i=0
;i<this.members.length;i++){let a=this.members[i].forChild(t,n)
;a!=G&&(a instanceof e?r=r.concat(a.members):r.push(a))
}return e.from(r)}
eq(t){if(!(t instanceof e)||t.members.length!=this.members.length)return!1;for(let e=0
;e<this.members.length;e++)if(!this.members[e].eq(t.members[e]))return!1;return!0}
locals(e){let t
,n=!0
;for(let r=0
;r<this.members.length;r++){let i=this.members[r].localsInner(e)
;if(i.length){if(!t)t=i;
else{n&&=(t=t.slice(),!1);
for(let e=0
;e<i.length;e++)t.push(i[e])
}}}return t?Cf(n?t:t.sort(Sf)):pf}
static from(t){switch(t.length){case 0:return G;case 1:return t[0];default:return new e(t.every(e=>e instanceof hf)?t:t.reduce((e,t)=>e.concat(t instanceof hf?t:t.members),[]))}}
forEachSet(e){for(let t=0
;t<this.members.length;t++)this.members[t].forEachSet(e)
}
}
;function _f(e,t,n,r,i,a){let o=e.slice()
,s=a.composed.ranges
;for(let e=0
;e<o.length;e+=3){let t=o[e]
,n=o[e+1]
,r=t+i
,a=n+i
;for(let e=0
;e<s.length;){let o=s[e++]
,c=s[e++]
,l=s[e++]
,u=o+c
;if(o>a)break;u>=r?n=Math.min(n,o<=r?-2:-1):o>=i&&l!=c&&(t+=l-c,n>-1&&(n+=l-c))
}o[e]=t,o[e+1]=n
}let c=!1
;for(let t=0
;t<o.length;t+=3)if(o[t+1]<0){if(o[t+1]==-2){c=!0,o[t+1]=-1;
continue}let s=a.mapping.map(e[t]+i)
,l=s-r
;if(l<0||l>=n.content.size){c=!0;
continue}let u=a.mapping.map(e[t+1]+i,-1)-r
,{index:d,offset:f}=n.content.findIndex(l)
,p=n.maybeChild(d)
;if(p&&f==l&&f+p.nodeSize==u){let n=o[t+2].mapInner(p,s+1,e[t]+i+1,a)
;n==G?(o[t+1]=-2,c=!0):(o[t]=l,o[t+1]=u,o[t+2]=n)
}else c=!0
}if(c){let s=xf(function(e,t,n,r,i,a){function o(e,t){for(let i=0
;i<e.local.length;i++){let o=e.local[i].map(a.mapping,r,t)
;o?n.push(o):a.onRemove&&a.onRemove(e.local[i].spec)
}for(let n=0
;n<e.children.length;n+=3)o(e.children[n+2],e.children[n]+t+1)
}
for(let n=0
;n<e.length;n+=3)e[n+1]==-1&&o(e[n+2],t[n]+i+1);
return n}(o,e,t,r,i,a),n,0,a)
;t=s.local;
for(let e=0
;e<o.length;e+=3)o[e+1]<0&&(o.splice(e,3),e-=3);
for(let e=0
,t=0
;e<s.children.length;e+=3){let n=s.children[e]
;for(;t<o.length&&o[t]<n;)t+=3;
o.splice(t,0,s.children[e],s.children[e+1],s.children[e+2])
}}return new hf(t.sort(Sf),o)}
function vf(e,t){if(!t||!e.length)return e;let n=[]
;for(let r=0
;r<e.length;r++){let i=e[r]
;n.push(new ff(i.from+t,i.to+t,i.type))
}return n}
function yf(e,t,n){if(t.isLeaf)return null;let r=n+t.nodeSize
,i=null
;for(let t=0
,a
;t<e.length;t++)(a=e[t])&&a.from>n&&a.to<r&&((i||=[]).push(a),e[t]=null);
return i}
function bf(e){let t=[]
;for(let n=0
;n<e.length;n++)e[n]!=null&&t.push(e[n]);
return t}
function xf(e,t,n,r){let i=[]
,a=!1
;t.forEach((t,o)=>{let s=yf(e,t,o+n)
;if(s){a=!0;
let e=xf(s,t,n+o+1,r)
;e!=G&&i.push(o,o+t.nodeSize,e)
}});
let o=vf(a?bf(e):e,-n).sort(Sf)
;if(o.length){let e=new cf(t.content)
;for(let n=0
;n<o.length;n++)o[n].type.valid(t,o[n],e)||(r.onRemove&&r.onRemove(o[n].spec),o.splice(n--,1))
}return o.length||i.length?new hf(o,i):G}
function Sf(e,t){return e.from-t.from||e.to-t.to}
function Cf(e){let t=e
;for(let n=0
;n<t.length-1;n++){let r=t[n]
;if(r.from!=r.to)for(let i=n+1
;i<t.length;i++){let a=t[i]
;if(a.from==r.from)a.to!=r.to&&(t==e&&(t=e.slice()),t[i]=a.copy(a.from,r.to),wf(t,i+1,a.copy(r.to,a.to)));
else{a.from<r.to&&(t==e&&(t=e.slice()),t[n]=r.copy(r.from,a.from),wf(t,i,r.copy(a.from,r.to)));
break}}}return t}
function wf(e,t,n){for(;t<e.length&&Sf(n,e[t])>0;)t++;
e.splice(t,0,n)
}
function Tf(e){let t=[]
;return e.someProp(`decorations`,n=>{let r=n(e.state)
;r&&r!=G&&t.push(r)
}),e.cursorWrapper&&t.push(hf.create(e.state.doc,[e.cursorWrapper.deco])),gf.from(t)}
var Ef=/^(a|abbr|acronym|b|bd[io]|big|br|button|cite|code|data(list)?|del|dfn|em|i|img|ins|kbd|label|map|mark|meter|output|q|ruby|s|samp|small|span|strong|su[bp]|time|u|tt|var)$/i
;function ep(e,t,n){return Math.max(n.anchor,n.head)>t.content.size?null:bu(e,t.resolve(n.anchor),t.resolve(n.head))}
function tp(e,t,n){let r=e.depth
,i=t?e.end():e.pos
;for(;r>0&&(t||e.indexAfter(r)==e.node(r).childCount);)r--,i++,t=!1;
if(n){let t=e.node(r).maybeChild(e.indexAfter(r))
;for(;t&&!t.isLeaf;)t=t.firstChild,i++
}return i}
var np={childList:!0,characterData:!0,characterDataOldValue:!0,attributes:!0,attributeOldValue:!0,subtree:!0}
,rp=class{constructor(e){this.view=e,this.queue=[],this.flushingSoon=-1,this.suppressingSelectionUpdates=!1,this.lastChangedTextNode=null,this.started=!1,this.observer=new window.MutationObserver(t=>{for(let e=0
;e<t.length;e++)this.queue.push(t[e]);
U&&e.composing&&t.some(e=>e.type==`childList`&&e.target.nodeName==`TR`)?(e.input.badSafariComposition=!0,this.flushSoon()):this.flush()
})
}
flushSoon(){this.flushingSoon<0&&(this.flushingSoon=window.setTimeout(()=>{this.flushingSoon=-1,this.flush()
},20))
}
forceFlush(e=!1){this.flushingSoon>-1?(window.clearTimeout(this.flushingSoon),this.flushingSoon=-1,this.flush(!0)):e&&this.flush(!0)
}
start(){this.observer.takeRecords(),this.observer.observe(this.view.dom,np),this.started=!0
}
stop(){let e=this.observer.takeRecords()
;if(e.length){for(let t=0
;t<e.length;t++)this.queue.push(e[t]);
window.setTimeout(()=>this.flush(),20)
}this.observer.disconnect(),this.started=!1
}
stopped(e){if(!this.started)return e();this.stop();
try{return e()}finally{this.start()
}}
ignoreSelectionChange(e){if(!e.focusNode)return!0;let t=new Set
,n
;for(let n=e.focusNode
;n;n=bo(n))t.add(n);
for(let r=e.anchorNode
;r;r=bo(r))if(t.has(r)){n=r;
break}let r=n&&this.view.docView.nearestDesc(n)
;if(r&&r.ignoreMutation({type:`selection`,target:V(n)?n.parentNode:n}))return this.view.domSel.ignore(e),!0}
pendingRecords(){for(let e
 of this.observer.takeRecords())this.queue.push(e);
return this.queue}
flush(e=!0){let{view:t}=this
;if(!t.docView||this.flushingSoon>-1)return;let n=this.pendingRecords()
;n.length&&(this.queue=[]),e&&t.domSel.read();
let r=!t.domSel.suppress&&!t.domSel.synced&&!!xu(t)&&!this.ignoreSelectionChange(t.domSel.range)
,i=-1
,a=-1
,o=!1
,s=[]
;if(t.editable)for(let e=0
;e<n.length;e++){let t=this.registerMutation(n[e],s)
;t&&(i=i<0?t.from:Math.min(t.from,i),a=a<0?t.to:Math.max(t.to,a),t.typeOver&&(o=!0))
}if(s.some(e=>e.nodeName==`BR`)&&(t.input.lastKeyCode==8||t.input.lastKeyCode==46||H&&(t.composing||t.input.compositionEndedAt>Date.now()-50)&&n.some(e=>e.type==`childList`&&e.removedNodes.length))){for(let e
 of s)if(e.nodeName==`BR`&&e.parentNode){let t=e.nextSibling
;for(;t&&B(t);){if(t.contentEditable==`false`){e.parentNode.removeChild(e);
break}t=t.firstChild
}}}else if(ls&&s.length){let e=s.filter(e=>e.nodeName==`BR`)
;if(e.length==2){let[t,n]=e
;t.parentNode&&t.parentNode.parentNode==n.parentNode?n.remove():t.remove()
}else{let{focusNode:n}=t.domSel.range
;for(let r
 of e){let e=r.parentNode
;e&&e.nodeName==`LI`&&(!n||op(t,n)!=e)&&r.remove()
}}}let c=null
;i<0&&r&&t.domSel.active&&t.input.lastFocus>Date.now()-200&&t.input.lastTouch<Date.now()-300&&rs(t.domSel.range)&&(c=fu(t,t.domSel.range))&&c.eq(P.near(t.state.doc.resolve(0),1))?(t.input.lastFocus=0,t.domSel.sync(),t.scrollToSelection()):(i>-1||r)&&(i>-1&&function(e){if(!ip.has(e)&&(ip.set(e,null),[`normal`,`nowrap`,`pre-line`].indexOf(getComputedStyle(e.dom).whiteSpace)!==-1)){if(e.requiresGeckoHackNode=ls,ap)return;console.warn(`ProseMirror expects the CSS white-space property to be set, preferably to 'pre-wrap'. It is recommended to load style/prosemirror.css from the prosemirror-view package.`),ap=!0
}}(t),t.input.badSafariComposition&&(t.input.badSafariComposition=!1,function(e,t){let{focusNode:n,focusOffset:r}=e.domSel.range
;for(let i
 of t)if(i.parentNode?.nodeName==`TR`){let t=i.nextSibling
;for(;t&&t.nodeName!=`TD`&&t.nodeName!=`TH`;)t=t.nextSibling;
if(t){let a=t
;for(;;){let e=a.firstChild
;if(!e||!B(e)||e.contentEditable==`false`||/^(BR|IMG)$/.test(e.nodeName))break;a=e
}a.insertBefore(i,a.firstChild),n==i&&e.domSelection().collapse(i,r)
}else i.parentNode.removeChild(i)
}}(t,s)),function(e,t,n,r,i,a){let o=e.input.compositionPendingChanges||(e.composing?e.input.compositionID:0)
;if(e.input.compositionPendingChanges=0,t<0){let t=e.input.lastSelectionTime>Date.now()-50?e.input.lastSelectionOrigin:null
,n=fu(e,e.domSel.range,t)
;if(n&&!e.state.selection.eq(n)&&e.domSel.active){if(H&&gs&&e.input.lastKeyCode===13&&Date.now()-100<e.input.lastKeyCodeTime&&rd(e,`Enter`))return;let r=e.state.tr.setSelection(n)
;t==`pointer`?r.setMeta(`pointer`,!0):t==`key`&&r.scrollIntoView(),o&&r.setMeta(`composition`,o),e.dispatch(r)
}return}let s=e.state.doc.resolve(t)
,c=s.sharedDepth(n)
;t=s.before(c+1),n=e.state.doc.resolve(n).after(c+1);
let l=e.state.selection
,u=function(e,t,n,r){let{node:i,fromOffset:a,toOffset:o,from:s,to:c}=e.docView.parseRange(t,n)
,l=e.domSel.range
,u
,d=l.anchorNode
;if(d&&Eo(e.dom,d)&&(u=[{node:d,offset:l.anchorOffset}],rs(l)||u.push({node:l.focusNode,offset:l.focusOffset})),H&&e.input.lastKeyCode===8)for(let e=o
;e>a;e--){let t=i.childNodes[e-1]
,n=t.pmViewDesc
;if(t.nodeName==`BR`&&!n){o=e;
break}if(!n||n.size)break}let f=e.state.doc
,p=e.someProp(`domParser`)||Ee.fromSchema(e.state.schema)
,m=f.resolve(s)
,h=null
,g=p.parse(i,{topNode:m.parent,topMatch:m.parent.contentMatchAt(m.index()),topOpen:!0,from:a,to:o,preserveWhitespace:m.parent.type.whitespace!=`pre`||`full`,findPositions:u,ruleFromNode:(e=>t=>{let n=t.pmViewDesc
;if(n)return n.parseRule(e);if(t.nodeName==`BR`&&t.parentNode){if(U&&/^(ul|ol)$/i.test(t.parentNode.nodeName)){let e=document.createElement(`div`)
;return e.appendChild(document.createElement(`li`)),{skip:e}}if(t.parentNode.lastChild==t||U&&/^(tr|table)$/i.test(t.parentNode.nodeName))return{ignore:!0}}else if(t.nodeName==`IMG`&&t.getAttribute(`mark-placeholder`))return{ignore:!0};return null})(r),context:m})
;if(u&&u[0].pos!=null){let e=u[0].pos
,t=u[1]&&u[1].pos
;t??=e,h={anchor:e+s,head:t+s}
}return{doc:g,sel:h,from:s,to:c}}(e,t,n,a)
,f=e.state.doc
,p=f.slice(u.from,u.to)
,m
,h
;e.input.lastKeyCode===8&&Date.now()-100<e.input.lastKeyCodeTime?(m=e.state.selection.to,h=`end`):(m=e.state.selection.from,h=`start`),e.input.lastKeyCode=null;
let g=function(e,t,n,r,i){let a=e.findDiffStart(t,n)
,o=n+e.size
,s=n+t.size
;if(a==null)return null;let{a:c,b:l}=e.findDiffEnd(t,o,s)
;if(i==`end`){let e=Math.max(0,a-Math.min(c,l))
;r-=c+e-a
}if(c<a&&o<s){let e=r<=a&&r>=c?a-r:0
;a-=e,l=a+(l-c),c=a
}else if(l<a){let e=r<=a&&r>=l?a-r:0
;a-=e,c=a+(c-l),l=a
}return{start:a,endA:c,endB:l}}(p.content,u.doc.content,u.from,m,h)
;if(g&&e.input.domChangeCount++,(ps&&e.input.lastIOSEnter>Date.now()-225||gs)&&a.some(e=>B(e)&&!Ef.test(e.nodeName))&&(!g||g.endA>=g.endB)&&rd(e,`Enter`)){e.input.lastIOSEnter=0;
return}if(!g){if(i&&l instanceof F&&!l.empty&&l.$head.sameParent(l.$anchor)&&!e.composing&&!(u.sel&&u.sel.anchor!=u.sel.head))g={start:l.from,endA:l.to,endB:l.to};
else{if(u.sel){let t=ep(e,e.state.doc,u.sel)
;if(t&&!t.eq(e.state.selection)){let n=e.state.tr.setSelection(t).setMeta(`uiEvent`,`input`)
;o&&n.setMeta(`composition`,o),e.dispatch(n)
}}return}}e.state.selection.from<e.state.selection.to&&g.start==g.endB&&e.state.selection instanceof F&&(g.start>e.state.selection.from&&g.start<=e.state.selection.from+2&&e.state.selection.from>=u.from?g.start=e.state.selection.from:g.endA<e.state.selection.to&&g.endA>=e.state.selection.to-2&&e.state.selection.to<=u.to&&(g.endB+=e.state.selection.to-g.endA,g.endA=e.state.selection.to));
let _=u.doc.resolveNoCache(g.start-u.from)
,v=u.doc.resolveNoCache(g.endB-u.from)
,y=f.resolve(g.start)
,b=_.sameParent(v)&&_.parent.inlineContent&&y.end()>=g.endA
;if((ps&&e.input.lastIOSEnter>Date.now()-225&&(!b||a.some(e=>e.nodeName==`DIV`||e.nodeName==`P`))||!b&&function(e,t,n){let r=0
,i=0
;return e.nodesBetween(t,n,(e,a)=>{e.isTextblock&&a>=t&&a<n?r++:(e.isText?/\S/.test(e.text.slice(Math.max(0,t-a),Math.min(e.nodeSize,n-a))):e.isLeaf)&&i++
}),i==0&&r==1}(u.doc,_.pos,v.pos))&&rd(e,`Enter`)){e.input.lastIOSEnter=0;
return}if(e.state.selection.anchor>g.start&&(b?g.endA>g.start&&g.endB==g.start:function(e,t,n,r,i){if(n-t<=i.pos-r.pos||tp(r,!0,!1)<i.pos)return!1;let a=e.resolve(t)
;if(!r.parent.inlineContent){let e=a.nodeAfter
;return e!=null&&n==t+e.nodeSize}if(a.parentOffset<a.parent.content.size||!a.parent.isTextblock)return!1;let o=e.resolve(tp(a,!0,!0))
;return!o.parent.isTextblock||o.pos>n||tp(o,!0,!1)<n?!1:r.parent.content.cut(r.parentOffset).eq(o.parent.content)}(f,g.start,g.endA,_,v))&&rd(e,`Backspace`)){gs&&H&&e.domSel.suppressChanges();
return}H&&g.endB==g.start&&(e.input.lastChromeDelete=Date.now()),gs&&!b&&_.start()!=v.start()&&v.parentOffset==0&&_.depth==v.depth&&u.sel&&u.sel.anchor==u.sel.head&&u.sel.head==g.endA&&(g.endB-=2,v=u.doc.resolveNoCache(g.endB-u.from),setTimeout(()=>rd(e,`Enter`),20));
let x=g.start
,S=g.endA
,C=t=>{let n=t||e.state.tr.replace(x,S,u.doc.slice(g.start-u.from,g.endB-u.from))
;if(u.sel){let t=ep(e,n.doc,u.sel)
;t&&!(H&&e.composing&&t.empty&&(g.start!=g.endB||e.input.lastChromeDelete<Date.now()-100)&&(t.head==x||t.head==n.mapping.map(S)-1))&&n.setSelection(t)
}return o&&n.setMeta(`composition`,o),n.setMeta(`uiEvent`,`input`),n.scrollIntoView()}
,w
;if(b){if(_.pos==v.pos){let t=C(e.state.tr.delete(x,S))
,n=f.resolve(g.start).marksAcross(f.resolve(g.endA))
;n&&t.ensureMarks(n),e.dispatch(t)
}else if(g.endA==g.endB&&(w=function(e,t){let n=e.firstChild.marks
,r=t.firstChild.marks
,i=n
,a=r
,o
,s
,c
;for(let e=0
;e<r.length;e++)i=r[e].removeFromSet(i);
for(let e=0
;e<n.length;e++)a=n[e].removeFromSet(a);
if(i.length==1&&a.length==0)s=i[0],o=`add`,c=e=>e.mark(s.addToSet(e.marks));
else if(i.length==0&&a.length==1)s=a[0],o=`remove`,c=e=>e.mark(s.removeFromSet(e.marks));
else return null;let l=[]
;for(let e=0
;e<t.childCount;e++)l.push(c(t.child(e)));
if(d.from(l).eq(e))return{mark:s,type:o}}(_.parent.content.cut(_.parentOffset,v.parentOffset),y.parent.content.cut(y.parentOffset,g.endA-y.start())))){let t=C(e.state.tr)
;w.type==`add`?t.addMark(x,S,w.mark):t.removeMark(x,S,w.mark),e.dispatch(t)
}else if(_.parent.child(_.index()).isText&&_.index()==v.index()-+!v.textOffset){let t=_.parent.textBetween(_.parentOffset,v.parentOffset)
,n=()=>C(e.state.tr.insertText(t,x,S))
;e.someProp(`handleTextInput`,r=>r(e,x,S,t,n))||e.dispatch(n())
}else e.dispatch(C())
}else e.dispatch(C())
}(this.view,i,a,r,o,s),t.docView&&t.docView.damage?t.updateState(t.state):r&&t.domSel.sync())
}
registerMutation(e,t){if(t.indexOf(e.target)>-1)return null;let n
;for(let t=e.target
;t&&!(n=this.view.docView.getDesc(t));t=t.parentNode);if(e.type==`attributes`&&(n==this.view.docView||e.attributeName==`contenteditable`||e.attributeName==`style`&&!e.oldValue&&!e.target.getAttribute(`style`))||!n||n.ignoreMutation(e))return null;if(e.type==`childList`){for(let n=0
;n<e.addedNodes.length;n++){let r=e.addedNodes[n]
;t.push(r),V(r)&&(this.lastChangedTextNode=r)
}if(n.contentDOM&&n.contentDOM!=n.dom&&!n.contentDOM.contains(e.target))return n.markDamage(4),{from:n.posBefore,to:n.posAfter};let r=e.previousSibling
,i=e.nextSibling
,a=r&&r.parentNode==e.target?R(r)+1:0
,o=n.localPosFromDOM(e.target,a,-1)
,s=i&&i.parentNode==e.target?R(i):e.target.childNodes.length
,c=n.localPosFromDOM(e.target,s,1)
;return n.markDamage(n.contentDOM?.contains(e.target)?2:4),{from:o,to:c}}return e.type==`attributes`?(n.markDamage(4),{from:n.posAtStart-n.border,to:n.posAtEnd+n.border}):(this.lastChangedTextNode=e.target,n.markDamage(n instanceof Tc&&e.target==n.nodeDOM?8:4),{from:n.posAtStart,to:n.posAtEnd,typeOver:e.target.nodeValue==e.oldValue})}
}
,ip=new WeakMap
,ap=!1
;function op(e,t){for(let n=t.parentNode
;n&&n!=e.dom;n=n.parentNode){let t=e.docView.nearestDesc(n,!0)
;if(t&&t.node.isBlock)return n}return null}
var sp=class{constructor(e,t){this._root=null,this.focused=!1,this.trackWrites=null,this.mounted=!1,this.markCursor=null,this.cursorWrapper=null,this.lastSelectedViewDesc=void 0,this.input=new Tu,this.prevDirectPlugins=[],this.pluginViews=[],this.requiresGeckoHackNode=!1,this.dragging=null,this._props=t,this.state=t.state,this.directPlugins=t.plugins||[],this.directPlugins.forEach(fp),this.dispatch=this.dispatch.bind(this),this.dom=e&&e.mount||document.createElement(`div`),e&&(e.appendChild?e.appendChild(this.dom):typeof e==`function`?e(this.dom):e.mount&&(this.mounted=!0)),this.editable=up(this),lp(this),this.nodeViews=dp(this),this.docView=wc(this.state.doc,cp(this),Tf(this),this.dom,this),this.domObserver=new rp(this),this.domSel=new lu(this),this.domObserver.start(),this.domSel.read(),function(e){for(let t
 in W){let n=W[t]
;e.dom.addEventListener(t,e.input.eventHandlers[t]=t=>{if(!nd(e,t))return;let{type:r}=t
;U&&(r==`keydown`||r==`keypress`)&&t.key==`Enter`&&e.input.compositionEndedAt>Date.now()-200||(e.input.composing&&(t.type==`keydown`||t.type==`beforeinput`)&&t.isComposing===!1&&Sd(e,!0),td(e,t)||!e.editable&&t.type in Cu||n(e,t))
},wu[t]?{passive:!0}:void 0)
}U&&e.dom.addEventListener(`input`,()=>null),ed(e)
}(this),this.updatePluginViews()
}
get composing(){return this.input.composing}
get props(){if(this._props.state!=this.state){let e=this._props
;this._props={};
for(let t
 in e)this._props[t]=e[t];
this._props.state=this.state
}return this._props}
update(e){e.handleDOMEvents!=this._props.handleDOMEvents&&ed(this);
let t=this._props
;this._props=e,e.plugins&&(e.plugins.forEach(fp),this.directPlugins=e.plugins),this.updateStateInner(e.state,t)
}
setProps(e){let t={}
;for(let e
 in this._props)t[e]=this._props[e];
t.state=this.state;
for(let n
 in e)t[n]=e[n];
this.update(t)
}
updateState(e){this.updateStateInner(e,this._props)
}
updateStateInner(e,t){let n=this.state
,r=!1
,i=!1
;e.storedMarks&&this.composing&&(wd(this),i=!0),this.state=e;
let a=n.plugins!=e.plugins||this._props.plugins!=t.plugins
;if(a||this._props.plugins!=t.plugins||this._props.nodeViews!=t.nodeViews){let e=dp(this)
;(function(e,t){let n=0
,r=0
;for(let r
 in e){if(e[r]!=t[r])return!0;n++
}for(let e
 in t)r++;
return n!=r})(e,this.nodeViews)&&(this.nodeViews=e,r=!0)
}(a||t.handleDOMEvents!=this._props.handleDOMEvents)&&ed(this),this.editable=up(this),lp(this);
let o=Tf(this)
,s=cp(this)
,c=n.plugins!=e.plugins&&!n.doc.eq(e.doc)?`reset`:e.scrollToSelection>n.scrollToSelection?`to selection`:`preserve`
,l=r||!this.docView.matchesNode(e.doc,s,o)
;(l||!e.selection.eq(n.selection)||!this.domSel.synced&&this.domSel.active)&&(i=!0);
let u=c==`preserve`&&i&&this.dom.style.overflowAnchor==null&&function(e){let t=e.dom.getBoundingClientRect()
,n=Math.max(0,t.top)
,r
,i
;for(let a=(t.left+t.right)/2
,o=n+1
;o<Math.min(innerHeight,t.bottom);o+=5){let t=e.root.elementFromPoint(a,o)
;if(!t||t==e.dom||!e.dom.contains(t))continue;let s=t.getBoundingClientRect()
;if(s.top>=n-20){r=t,i=s.top;
break}}return{refDOM:r,refTop:i,stack:ws(e.dom)}}(this)
;i&&this.domObserver.stopped(()=>{let t=l&&H&&!this.composing&&!n.selection.empty&&!e.selection.empty&&function(e,t){let n=Math.min(e.$anchor.sharedDepth(e.head),t.$anchor.sharedDepth(t.head))
;return e.$anchor.start(n)!=t.$anchor.start(n)}(n.selection,e.selection)
;if(l){let n=H?this.trackWrites=this.domSel.range.focusNode:null
;if(this.composing&&(this.input.compositionNode=function(e){let t=e.domSel.range
;if(!e.domSel.active||!t.focusNode)return null;let n=es(t.focusNode,t.focusOffset)
,r=ts(t.focusNode,t.focusOffset)
;if(n&&r&&n!=r){let t=r.pmViewDesc
,i=e.domObserver.lastChangedTextNode
;if(n==i||r==i)return i;if(!t||!t.isText(r.nodeValue))return r;if(e.input.compositionNode==r){let e=n.pmViewDesc
;if(e&&e.isText(n.nodeValue))return r}}return n||r}(this)),r||!this.docView.update(e.doc,s,o,this,-1)){let t=this.docView.outerDeco
;this.docView.destroy(),this.docView=wc(e.doc,s,o,this.dom,this,t)
}!n||this.trackWrites&&this.dom.contains(this.trackWrites)||(t=!0)
}this.domSel.sync(t)
}),this.updatePluginViews(n),this.dragging?.node&&!n.doc.eq(e.doc)&&this.updateDraggedNode(this.dragging,n),c==`reset`?this.dom.scrollTop=0:c==`to selection`?this.scrollToSelection():u&&Ts(u)
}
scrollToSelection(){let e=this.domSel.range.focusNode
;if(e&&this.domSel.active&&!this.someProp(`handleScrollToSelection`,e=>e(this))){if(this.state.selection instanceof I){let t=this.docView.domAfterPos(this.state.selection.from)
;B(t)&&Cs(this,t.getBoundingClientRect(),e)
}else Cs(this,this.coordsAtPos(this.state.selection.head,1),e)
}}
destroyPluginViews(){let e
;for(;e=this.pluginViews.pop();)e.destroy&&e.destroy()
}
updatePluginViews(e){if(!e||e.plugins!=this.state.plugins||this.directPlugins!=this.prevDirectPlugins){this.prevDirectPlugins=this.directPlugins,this.destroyPluginViews();
for(let e=0
;e<this.directPlugins.length;e++){let t=this.directPlugins[e]
;t.spec.view&&this.pluginViews.push(t.spec.view(this))
}for(let e=0
;e<this.state.plugins.length;e++){let t=this.state.plugins[e]
;t.spec.view&&this.pluginViews.push(t.spec.view(this))
}}else for(let t=0
;t<this.pluginViews.length;t++){let n=this.pluginViews[t]
;n.update&&n.update(this,e)
}}
updateDraggedNode(e,t){let n=e.node
,r=-1
;if(n.from<this.state.doc.content.size&&this.state.doc.nodeAt(n.from)==n.node)r=n.from;
else{let e=n.from+(this.state.doc.content.size-t.doc.content.size)
;(e>0&&e<this.state.doc.content.size&&this.state.doc.nodeAt(e))==n.node&&(r=e)
}this.dragging=new nf(e.slice,e.move,r<0?void 0:I.create(this.state.doc,r))
}
someProp(e,t){let n=this._props&&this._props[e]
,r
;if(n!=null&&(r=t?t(n):n))return r;for(let n=0
;n<this.directPlugins.length;n++){let i=this.directPlugins[n].props[e]
;if(i!=null&&(r=t?t(i):i))return r}let i=this.state.plugins
;if(i)for(let n=0
;n<i.length;n++){let a=i[n].props[e]
;if(a!=null&&(r=t?t(a):a))return r}}
hasFocus(){return this.root.activeElement==this.dom}
focus(){this.editable&&tc(this.dom),this.domSel.sync()
}
get root(){let e=this.dom.isConnected!==!1
;e||(this._root=null);
let t=this._root
;if(t==null&&e){for(let e=this.dom.parentNode
;e;e=e.parentNode)if(e.nodeType==9||e.nodeType==11&&e.host)return e.getSelection||(Object.getPrototypeOf(e).getSelection=()=>e.ownerDocument.getSelection()),this._root=e}return t||document}
updateRoot(){this._root=null
}
posAtCoords(e){return function(e,t){let n=e.dom.ownerDocument
,r
,i=0
,a=function(e,t,n,r){if(e.caretPositionFromPoint)try{let i=e.caretPositionFromPoint(n,r,t.nodeType==11?{shadowRoots:[t]}:void 0)
;if(i)return{node:i.offsetNode,offset:Math.min(z(i.offsetNode),i.offset)}}catch{}if(e.caretRangeFromPoint){let t=e.caretRangeFromPoint(n,r)
;if(t)return{node:t.startContainer,offset:Math.min(z(t.startContainer),t.startOffset)}}}(n,e.root,t.left,t.top)
;a&&({node:r,offset:i}=a);
let o=(e.root.elementFromPoint?e.root:n).elementFromPoint(t.left,t.top)
,s
,c=0
;if(!o||!e.dom.contains(o)){let n=e.dom.getBoundingClientRect()
;if(!ic(t,n)||!(o=sc(e.dom,t,n)))return null}if(U&&fs<17)for(let e=o
;r&&e;e=bo(e))e.draggable&&(r=void 0);
if(o=function(e,t){let n=e.parentNode
;return n&&/^li$/i.test(n.nodeName)&&t.left<e.getBoundingClientRect().left?n:e}(o,t),r){if(ls&&B(r)&&(i=Math.min(i,r.childNodes.length))<r.childNodes.length){let e=r.childNodes[i]
,n
;e.nodeName==`IMG`&&(n=e.getBoundingClientRect()).right<=t.left&&n.bottom>t.top&&i++
}let n
;if(_s&&i&&B(r)&&B(n=r.childNodes[i-1])&&n.contentEditable==`false`&&n.getBoundingClientRect().top>=t.top&&i--,r==e.dom&&i==r.childNodes.length-1&&B(r.lastChild)&&t.top>r.lastChild.getBoundingClientRect().bottom)s=e.state.doc.content.size;
else if(i==0||!B(r)||r.childNodes[i-1].nodeName!=`BR`){let n=function(e,t,n,r){let i=-1
,a=0
;for(let n=t
;n!=e.dom;){let t=e.docView.nearestDesc(n,!0)
,o
;if(!t)return null;if(B(t.dom)&&((o=t.dom.getBoundingClientRect()).width||o.height)){if(!t.contentDOM&&!t.node.isText&&r.left>=o.left&&r.left<=o.right&&r.top>=o.top&&r.top<=o.bottom){let e=t.node.isBlock?r.top<(o.top+o.bottom)/2:r.left<(o.left+o.right)/2
;return{pos:e?t.posBefore:t.posAfter,affinity:e?1:-1}}if(t.node.isBlock){if(t.parent&&(r.top<o.top||r.top>o.bottom))/^T(R|BODY|HEAD|FOOT)$/.test(t.dom.nodeName)||([i,a]=r.top<o.top?[t.posBefore,1]:[t.posAfter,-1]);
else break}}n=t.dom.parentNode
}return i>-1?{pos:i,affinity:a}:{pos:e.docView.posFromDOM(t,n,-1),affinity:oc(t,n,r)}}(e,r,i,t)
;n&&({pos:s,affinity:c}=n)
}}s??({pos:s,affinity:c}=function(e,t,n){let r=e.docView.nearestDesc(t,!0)
,{node:i,offset:a}=nc(r?r.dom:e.dom,n)
,o=-1
;if(B(i)&&!i.firstChild){let e=i.getBoundingClientRect()
;o=e.left!=e.right&&n.left>(e.left+e.right)/2?1:-1
}return{pos:e.docView.posFromDOM(i,a,o),affinity:oc(i,a,n)}}(e,o,t));
let l=e.docView.nearestDesc(o,!0)
;return{pos:s,inside:l?l.posAtStart-l.border:-1,affinity:c}}(this,e)}
coordsAtPos(e,t=1){return dc(this,e,t)}
domAtPos(e,t=0){return this.docView.domFromPos(e,t)}
nodeDOM(e){let t=this.docView.descAt(e)
;return t?t.nodeDOM:null}
posAtDOM(e,t,n=-1){let r=this.docView.posFromDOM(e,t,n)
;if(r==null)throw RangeError(`DOM position not inside the editor`);return r}
endOfTextblock(e,t){return function(e,t,n){return gc==t&&_c==n?vc:(gc=t,_c=n,vc=n==`up`||n==`down`?function(e,t,n){let r=t.selection
,i=n==`up`?r.$from:r.$to
;return mc(e,t,()=>{let{node:t}=e.docView.domFromPos(i.pos,n==`up`?-1:1)
;for(;;){let n=e.docView.nearestDesc(t,!0)
;if(!n)break;if(n.node.isBlock){t=n.contentDOM||n.dom;
break}t=n.dom.parentNode
}let r=dc(e,i.pos,1)
;for(let e=t.firstChild
;e;e=e.nextSibling){let t
;if(B(e))t=e.getClientRects();
else if(V(e))t=So(e,0,e.nodeValue.length).getClientRects();
else continue;for(let e=0
;e<t.length;e++){let i=t[e]
;if(i.bottom>i.top+1&&(n==`up`?r.top-i.top>(i.bottom-r.top)*2:i.bottom-r.bottom>(r.bottom-i.top)*2))return!1}}return!0})}(e,t,n):function(e,t,n){let{$head:r}=t.selection
;if(!r.parent.isTextblock)return!1;let i=r.parentOffset
,a=!i
,o=i==r.parent.content.size
,s=e.domSelection()
;return s?!hc.test(r.parent.textContent)||!s.modify?n==`left`||n==`backward`?a:o:mc(e,t,()=>{let t=e.domSel.readRange()
,i=s.caretBidiLevel
;s.modify(`move`,n,`character`);
let a=r.depth?e.docView.domAfterPos(r.before()):e.dom
,{focusNode:o,focusOffset:c}=e.domSel.readRange()
,l=o&&!Eo(a,o)||t.focusNode==o&&t.focusOffset==c
;return is(s,t),i!=null&&(s.caretBidiLevel=i),l}):r.pos==r.start()||r.pos==r.end()}(e,t,n))}(this,t||this.state,e)}
pasteHTML(e,t){return ef(this,``,e,!1,t||new ClipboardEvent(`paste`))}
pasteText(e,t){return ef(this,e,null,!0,t||new ClipboardEvent(`paste`))}
serializeForClipboard(e){return wl(this,e)}
destroy(){this.docView&&(function(e){e.input.mouseDown&&e.input.mouseDown.done(),e.domObserver.stop();
for(let t
 in e.input.eventHandlers)e.dom.removeEventListener(t,e.input.eventHandlers[t]);
clearTimeout(e.input.composingTimeout),clearTimeout(e.input.lastIOSEnterFallbackTimeout)
}(this),this.domSel.destroy(),this.destroyPluginViews(),this.mounted?(this.docView.update(this.state.doc,[],Tf(this),this,-1),this.dom.textContent=``):this.dom.parentNode&&this.dom.parentNode.removeChild(this.dom),this.docView.destroy(),this.docView=null,xo=null)
}
get isDestroyed(){return this.docView==null}
dispatchEvent(e){return function(e,t){!td(e,t)&&W[t.type]&&(e.editable||!(t.type in Cu))&&W[t.type](e,t)
}(this,e)}
domSelection(){return this.root.getSelection()}
}
;sp.prototype.dispatch=function(e){let t=this._props.dispatchTransaction
;t?t.call(this,e):this.updateState(this.state.apply(e))
};
function cp(e){let t=Object.create(null)
;return t.class=`ProseMirror`,t.contenteditable=String(e.editable),e.someProp(`attributes`,n=>{if(typeof n==`function`&&(n=n(e.state)),n)for(let e
 in n)e==`class`?t.class+=` `+n[e]:e==`style`?t.style=(t.style?t.style+`;`:``)+n[e]:!t[e]&&e!=`contenteditable`&&e!=`nodeName`&&(t[e]=String(n[e]))
}),t.translate||=`no`,[ff.node(0,e.state.doc.content.size,t)]}
function lp(e){if(e.markCursor){let t=document.createElement(`img`)
;t.className=`ProseMirror-separator`,t.setAttribute(`mark-placeholder`,`true`),t.setAttribute(`alt`,``),e.cursorWrapper={dom:t,deco:ff.widget(e.state.selection.from,t,{raw:!0,marks:e.markCursor})}
}else e.cursorWrapper=null
}
function up(e){return!e.someProp(`editable`,t=>t(e.state)===!1)}
function dp(e){let t=Object.create(null)
;function n(e){for(let n
 in e)Object.prototype.hasOwnProperty.call(t,n)||(t[n]=e[n])
}
return e.someProp(`nodeViews`,n),e.someProp(`markViews`,n),t}
function fp(e){if(e.spec.state||e.spec.filterTransaction||e.spec.appendTransaction)throw RangeError(`Plugins passed directly to the view must not have a state component`)}
var pp
,mp
,hp
,gp
,K
,_p
,vp
,yp
;function bp(){return{async:!1,breaks:!1,extensions:null,gfm:!0,hooks:null,pedantic:!1,renderer:null,silent:!1,tokenizer:null,walkTokens:null}}
var xp=bp()
;function Sp(e){xp=e
}
function Cp(e){let t=e||xp
;return Object.isExtensible(t)?t:{...t}}
var wp={exec:()=>null}
;function Tp(e){let t=[]
;return n=>{let r=Math.max(0,Math.min(3,n-1))
,i=t[r]
;return i||(i=e(r),t[r]=i),i}}
var Ep=/(^|[^\[])\^/g
;function q(e,t=``){let n=typeof e==`string`?e:e.source
,r={replace:(e,t)=>{let i=typeof t==`string`?t:t.source
;return i=i.replace(Ep,`$1`),n=n.replace(e,i),r},getRegex:()=>new RegExp(n,t)}
;return r}
var em=((e=``)=>{try{return!!RegExp(`(?<=1)(?<!1)`+e)}catch{return!1}})()
,tm=/(?!-[ \t])(?:\|[ \t]*)?:?-+:?[ \t]*(?:\|[ \t]*:?-+:?[ \t]*)*(?:\|[ \t]*)?/
,nm=q(/^ *([^\n ][^\n]*)\n {0,3}(delimiter)/).replace(`delimiter`,tm).getRegex()
,rm=/\[[\t\fxX\p{Z}]\]/u
,im=/[hH][tT][tT][pP][sS]?|[fF][tT][pP]/
,am=/(?:[\w-]+\.){0,10}?[a-zA-Z0-9-]*_(?:[\w-]*\.[\w-]+|[\w-]+|(?=[^\s<]))(?!\.?[\w-])/
,om=`address|article|aside|base|basefont|blockquote|body|caption|center|col|colgroup|dd|details|dialog|dir|div|dl|dt|fieldset|figcaption|figure|footer|form|frame|frameset|h[1-6]|head|header|hr|html|iframe|legend|li|link|main|menu|menuitem|nav|noframes|ol|optgroup|option|p|param|search|section|summary|table|tbody|td|tfoot|th|thead|title|tr|track|ul`
,sm=`script|pre|style|textarea`
,cm=/\((?:\\[\s\S]|[^\\\(\)]+(?![^\\\(\)])|\((?:\\[\s\S]|[^\\\(\)]+(?![^\\\(\)]))*\))*\)/
,lm=/<(?! )(?:[^<>]*?>|(?=[^<>]*<))/
,um={codeRemoveIndent:/^(?: {0,3}\t| {1,4})/gm,codeTrailingBlankLine:/\n[ \t]+$/,listInterruptsParagraph:/^ {0,3}(?:[*+-]|0{0,8}1[.)])[ \t]+[^ \t\n]/,tabIndentedLine:/\n *\t/,indentCodeCompensation:/^( {1,3})(?:`{3}|~{3})/,beginningSpace:/^[ \t]{1,3}/,endingHash:/#$/,startingSpaceChar:/^ /,endingSpaceChar:/ $/,endingSpaceTabChar:/[ \t]$/,nonSpaceChar:/[^ ]/,newLineCharGlobal:/\n/g,tabCharGlobal:/\t/g,leadingSpaceTab:/^[ \t]+/,leadingSpaceTabGlobal:/^[ \t]+/gm,multipleSpaceGlobal:/\s+/g,multipleSpaceTabGlobal:/[ \t\r\n]+/g,blankLine:/^[ \t]*$/,doubleBlankLine:/\n[ \t]*\n[ \t]*$/,textIndentedContinuation:/^(?:\n(?: {4}| {0,3}\t)[ \t]*[^ \t\n][^\n]*)+/,blockquoteStart:/^ {0,3}>/,blockquoteSetextReplace:/\n {0,3}((?:=+|-+)[ \t]*)(?=\n|$)/g,blockquoteSetextReplace2:/^ {0,3}>[ \t]?/gm,blockquoteMarkerWhitespace:/^( {0,3}>)(\t[ \t]*)/gm,blockquoteFenceOpen:/^ {0,3}(`{3,}(?=[^`]*$)|~{3,})/,blockquoteFenceClose:/^ {0,3}(`{3,}|~{3,})[ \t]*$/,blockquoteListItemStart:/^ {0,3}(?:[*+-]|\d{1,9}[.)])(?:[ \t]|$)/,nestedBlockMarker:/^ {0,3}(?:(?:[*+-]|\d{1,9}[.)])(?: |$)|> ?)/,onlyMarkers:/^[-*+>\d.) \t]*[-*+>.)][ \t]*$/,listSetextUnderline:/^ {0,3}(?:=+|-+)[ \t]*$/,setextContinuationIndent:/\n[ \t]+/g,listReplaceNesting:/^ {1,4}(?=( {4})*[^ ])/g,listIsTask:q(/^marker[ \t]+[^ \t\n]/,`u`).replace(`marker`,rm).getRegex(),listReplaceTask:q(/^marker[ \t]+/,`u`).replace(`marker`,rm).getRegex(),listTaskCheckbox:rm,anyLine:/\n.*\n/,hrefBrackets:/^<([^\n]*)>$/,tableHeader:q(/^header(?:\n|$)/).replace(`header`,nm).getRegex(),tableDelimiter:/[:|]/,tableDelimiterRow:q(/^(?=[- \t]*[:|])[ \t]*delimiter$/).replace(`delimiter`,tm).getRegex(),tableContent:/[^ \t\r\n]/,tableRowBlankLine:/\n[ \t]*$/,tableAlignChars:/^\||\|[ \t]*$/g,tableAlignRight:/^[ \t]*-+:[ \t]*$/,tableAlignCenter:/^[ \t]*:-+:[ \t]*$/,tableAlignLeft:/^[ \t]*:-+[ \t]*$/,startATag:/^<a[ \t\n\f]/i,endATag:/^<\/a[ \t\n\f]*>/i,startPreScriptTag:/^<(pre|code|kbd|script)(\s|>)/i,endPreScriptTag:/^<\/(pre|code|kbd|script)(\s|>)/i,startAngleBracket:/^</,endAngleBracket:/>$/,bracketOrBacktick:/[`[\]]/,pedanticHrefTitle:/^([^'"]*[^\s])\s+(['"])(.*)\2/,unicodeAlphaNumeric:/[\p{L}\p{N}\p{M}\p{Cf}]/u,backtickRunOrEscape:/`+|\\([\p{P}\p{S}])/gu,codeSpanBoundary:q(/\\[\p{P}\p{S}]|`+|html|\[|\](?:destination)?/u,`gu`).replace(`html`,lm).replace(`destination`,cm).getRegex(),numericCharacterReference:/&#(?:(\d{1,7})|[Xx]([A-Fa-f0-9]{1,6}));/,numericCharacterReferenceOrAmpersand:/&#(?:(\d{1,7})|[Xx]([A-Fa-f0-9]{1,6}));|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/g,escapeTest:/[&<>"']/,escapeReplace:/[&<>"']/g,escapeTestNoEncode:/[<>"']|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/,escapeReplaceNoEncode:/[<>"']|&(?!(#\d{1,7}|#[Xx][a-fA-F0-9]{1,6}|\w+);)/g,caret:Ep,percentDecode:/%25/g,unchangedUrl:/^[\w\-.!~*'();/?:@&=+$,#%]*$/,percentDecodeHex:/%25(?=[0-9a-fA-F]{2})/g,findPipe:/\|/g,splitPipe:/ \|/,slashPipe:/\\\|/g,carriageReturn:/\r\n|\r/g,spaceLine:/^ +$/gm,notSpaceStart:/^\S*/,endingNewline:/\n$/,listItemRegex:e=>RegExp(`^( {0,3}${e})((?:[	 ][^\\n]*)?(?:\\n|$))`),nextBulletRegex:Tp(e=>RegExp(`^ {0,${e}}(?:[*+-]|\\d{1,9}[.)])((?:[ 	][^\\n]*)?(?:\\n|$))`)),hrRegex:Tp(e=>RegExp(`^ {0,${e}}((?:-[ 	]*){3,}|(?:_[ 	]*){3,}|(?:\\*[ 	]*){3,})(?:\\n+|$)`)),fencesBeginRegex:Tp(e=>RegExp(`^ {0,${e}}(?:\`{3,}(?=[^\`\\n]*(?:\\n|$))|~~~)`)),headingBeginRegex:Tp(e=>RegExp(`^ {0,${e}}#{1,6}(?:[ \\t\\n]|$)`)),pedanticHeadingBeginRegex:Tp(e=>RegExp(`^ {0,${e}}#`)),htmlBeginRegex:Tp(e=>q(/^ {0,indent}(?:<\/?(?:tag)(?:[ \t]+|\n|$|\/?>)|<(?:(?:rawTag)(?:[\s>]|$)|!--)|<\?|<![A-Za-z]|<!\[CDATA\[)/,`i`).replace(`indent`,String(e)).replace(`tag`,om).replace(`rawTag`,sm).getRegex()),blockquoteBeginRegex:Tp(e=>RegExp(`^ {0,${e}}>`)),nestedContainerMarkers:/^(?: {0,3}(?:(?:[*+-]|\d{1,9}[.)])[ \t]+|>[ \t]?))+/,listHtmlBlockStart:q(/^ {0,3}(?:(<(?:rawTag)(?:[\s>]|$))|(<!--)|(<\?)|(<![A-Za-z])|(<!\[CDATA\[))/,`i`).replace(`rawTag`,sm).getRegex(),listHtmlBlockEnds:[q(/<\/(?:rawTag)>/,`i`).replace(`rawTag`,sm).getRegex(),/-->/,/\?>/,/>/,/\]\]>/],nestedListMarkerSpace:/^([*+-]|\d{1,9}[.)])[ \t]+/,listTextInterrupt:/^(?:[><]|#{1,6}(?:[ \t]|$)|```|~~~|(?:[*+-]|\d{1,9}[.)])(?:[ \t]|$)|(?:=+|-+)[ \t]*$|(?:[-*_][ \t]*){3,}$)|\|/,urlStart:q(/(?:protocol):\/\/|www\./,`g`).replace(`protocol`,im).getRegex(),urlDomain:q(/(?!invalidDomain)[a-zA-Z0-9\-]/,`y`).replace(`invalidDomain`,am).getRegex(),notBeforeProtocol:/[a-zA-Z]/,notBeforeWww:/[^\s*_~(]/,urlEnd:/[\s<]|$/g,urlEndOrDelimiter:/([\s<]|$)|[*~]|_(?![a-zA-Z0-9])|[^a-zA-Z0-9]_/g,urlDelimiters:/[*_~]/g,orderedListText:/^ {0,3}\d{1,9}[.)][ \t]+[^ \t\n]/}
,dm=/^(?:[ \t]*(?:\n|$))+/
,fm=/^((?: {4}| {0,3}\t)[^\n]+(?:\n(?:[ \t]*(?:\n|$))*)?)+/
,pm=/^ {0,3}(`{3,}(?=[^`\n]*(?:\n|$))|~{3,})([^\n]*)(?:\n|$)(?:|([\s\S]*?)(?:\n|$))(?: {0,3}(?:(?=`)\1`*|(?=~)\1~*)[ \t]*(?=\n|$)|$)/
,mm=/^ {0,3}((?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/
,hm=/^ {0,3}(#{1,6})(?=[ \t\n]|$)([^\n]*)(?:\n+|$)/
,gm=/ {0,3}#{1,6}(?:[ \t\n]|$)/
,_m=/ {0,3}(?:[*+-]|\d{1,9}[.)])/
,vm=/ {0,3}(?:`{3,}(?=[^`\n]*(?:\n|$))|~~~)[^\n]*(?:\n|$)/
,ym=e=>e.replace(/[a-z]/g,e=>`[${e}${e.toUpperCase()}]`)
,bm=e=>q(` {0,3}(?:</?(?:tag)(?:[ \\t]+|\\n|/?>tagAtEnd)|<(?:(?:rawText)(?:[\\s>]|$)|!--)|<\\?|<![A-Za-z]|<!\\[CDATA\\[)`).replace(`tagAtEnd`,e?``:`|$`).replace(`tag`,e?om+`|meta`:ym(om)).replace(`rawText`,e?sm:ym(sm)).getRegex()
,xm=bm(!1)
,Sm=bm(!0)
,Cm=/^(?!bull |blockCode|fences|blockquote|heading|html)(lineChar+(?:\n(?![ \t]*\n|listInterrupt|fences|blockquote|heading|hr|html)lineChar+)*?)\n {0,3}(=+|-+)[ \t]*(?:\n+|$)/
,wm=(e,t,n=um.listInterruptsParagraph,r=xm)=>q(e).replace(/listInterrupt/g,n).replace(/bull/g,_m).replace(/blockCode/g,/(?: {4}| {0,3}\t)/).replace(/fences/g,/ {0,3}(?:`{3,}(?=[^`\n]*(?:\n|$))|~{3,})/).replace(/blockquote/g,/ {0,3}>/).replace(/heading/g,t).replace(/hr/g,/ {0,3}(?:(?:-[\t ]*){3,}|(?:_[ \t]*){3,}|(?:\*[ \t]*){3,})(?:\n+|$)/).replace(/html/g,r).getRegex()
,Tm=wm(q(Cm).replace(/lineChar/g,/[^\n]/).getRegex(),gm)
,Em=/^(?!listInterrupt|fences|blockquote|heading|html)([^\n]+(?:\n(?![ \t]*\n|listInterrupt|fences|blockquote|heading|hr|html)[^\n]+)*?)\n {0,3}(=+|-+)[ \t]*(?:\n+|$)/
,eh=/^(?:bull |blockCode)/
,th=/^(?:[ \t]*(?:\n|$)|listInterrupt|fences|blockquote|heading|hr|html)/
,nh=/\n(?:[ \t]*\n|listInterrupt|fences|blockquote|heading|hr|html)/
,rh=/\n(?:listInterrupt|fences|blockquote|heading|hr|html| {0,3}(?:=+|-+)[ \t]*(?:\n|$))/
,J={emailLocalChar:/[A-Za-z0-9._+-]/,emailLocalRun:/^(?:[A-Za-z0-9._+-]|\\[._+-])+/,startsWithEmailEscape:/^\\[._+-]/,...um,lheadingStartBlocker:wm(eh,gm),lheadingLineInterrupt:wm(th,gm),lheadingContInterrupt:wm(nh,gm),defInterrupt:wm(rh,gm)}
,ih=/^([^\n]+(?:\n(?!hr|heading|lheading|blockquote|fences|list|html|table|[ \t]+(?:\n|$))[^\n]+)*)/
,ah=/^[^\n]+/
,oh=/(?![ \t\n]*\])(?:\\[\s\S]|[^\[\]\\\n]+(?![^\[\]\\\n])|\n(?![ \t]*\n))+/
,sh=/(?!\s*\])(?:\\[\s\S]|[^\[\]\\\n]+(?![^\[\]\\\n])|\n(?![ \t]*\n))+/
,ch=q(/^ {0,3}\[(label)\]:[ \t]*(?:\n[ \t]*)?([^<\x00-\x20\x7f][^\x00-\x20\x7f]*|<(?:\\.|[^\n<>\\]+(?![^\n<>\\]))*>)(?:(?:[ \t]+(?:\n[ \t]*)?|[ \t]*\n[ \t]*)(title))?[ \t]*(?:\n+|$)/).replace(`label`,oh).replace(`title`,q(/(?:"(?:esc|[^"\\\n]|nl)*"|'(?:esc|[^'\\\n]|nl)*'|\((?:esc|[^()\\\n]|nl)*\))/).replace(/esc/g,/\\[^\n]|\\(?=\n)/).replace(/nl/g,/\n(?![ \t]*\n)/).getRegex()).getRegex()
,lh=q(/^(bull)([ \t][^\n]*?)?(?:\n|$)/).replace(/bull/g,_m).getRegex()
,uh=/<!--(?:-?>|[\s\S]*?(?:-->|$))/
,dh=/[ \t]+[a-zA-Z:_][\w.:-]*(?:[ \t]*=[ \t]*"[^"\n]*"|[ \t]*=[ \t]*'[^'\n]*'|[ \t]*=[ \t]*[^ \t-\r"'=<>`]+)?/
,fh=q(`^ {0,3}(?:<(rawTag)(?:[\\s>]|$)[\\s\\S]*?(?:</(?:rawTag)>[^\\n]*\\n*|$)|comment[^\\n]*(\\n+|$)|<(?=\\?)[\\s\\S]*?(?:\\?>[^\\n]*\\n*|$)|<![A-Z][\\s\\S]*?(?:>[^\\n]*\\n*|$)|<!\\[CDATA\\[[\\s\\S]*?(?:\\]\\]>[^\\n]*\\n*|$)|</?(tag)(?:[ \\t]+|(?=\\n)|/?>|$)[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$)|<(?!(?:rawTag)(?![a-z0-9-]))([a-z][a-z0-9-]*)(?:attribute)*?[ \\t]*/?>(?=[ \\t]*(?:\\n|$))[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$)|</[a-z][a-z0-9-]*[ \\t]*>(?=[ \\t]*(?:\\n|$))[\\s\\S]*?(?:(?:\\n[ 	]*)+\\n|$))`,`i`).replace(`comment`,uh).replace(`tag`,om).replace(/rawTag/g,sm).replace(`attribute`,dh).getRegex()
,ph=(e,t=gm,n=!1,r=xm)=>q(ih).replace(`hr`,mm).replace(`heading`,t).replace(`|lheading`,``).replace(n?`table`:`|table`,n?J.tableHeader:``).replace(`blockquote`,` {0,3}>`).replace(`fences`,vm).replace(`list`,e).replace(`html`,r).getRegex()
,mh=ph(J.listInterruptsParagraph)
,hh=ph(J.listInterruptsParagraph,gm,!0)
;function gh(e){return e===hh?mh:e}
var _h=q(/bull(?:[ \t]|\n|$)/).replace(`bull`,_m).getRegex()
,vh=ph(_h)
,yh=/ {0,3}> ?(?:(?!blank)(paragraph)|[^\n]*)(?:\n|$)/
,bh=e=>q(/^(first)(?:next)*/).replace(`first`,q(yh).replace(`blank`,/[ \t]*(?:\n|$)| {4}/).getRegex()).replace(`next`,q(yh).replace(`blank`,/[ \t]*(?:\n|$)/).getRegex()).replace(/paragraph/g,e).getRegex()
,xh={blockquote:bh(vh),code:fm,def:ch,fences:pm,heading:hm,hr:mm,html:fh,lheading:Tm,lheadingAfterDef:wm(Em,gm),list:lh,newline:dm,paragraph:mh,table:wp,text:ah}
,Sh=q(/ {0,3}<(?:(?!(?:rawTag)(?![a-z0-9-]))[a-z][a-z0-9-]*(?:attribute)*?[ \t]*\/?|\/[a-z][a-z0-9-]*[ \t]*)>[ \t]*(?:\n|$)/,`i`).replace(`rawTag`,sm).replace(`attribute`,dh).getRegex()
,Ch=q(/^header(?:\n((?:(?![ \t]*(?:\n|\|[ \t]*(?:\n|$))|hr|heading|blockquote|code|fences|list|html|tagLine)[^\n]*(?:\n|$))*)\n*|$)/,`i`).replace(`header`,nm).replace(`hr`,mm).replace(`heading`,gm).replace(`blockquote`,` {0,3}>`).replace(`code`,`(?: {4}| {0,3}	)[^\\n]`).replace(`fences`,vm).replace(`list`,_h).replace(`html`,xm).replace(`tagLine`,Sh).getRegex()
,wh={...xh,table:Ch,paragraph:hh}
,Th=/ {0,3}#{1,6}(?:\s|$)/
,Eh=wm(q(Cm).replace(/lineChar/g,/./).getRegex(),Th,/bull /,Sm)
,eg={...xh,blockquote:bh(ph(_h,Th,!1,Sm)),html:q(`^ *(?:comment(?: *\\n|\\s*$)|<(tag)[\\s\\S]+?</\\1>(?: *\\n{2,}|\\s*$)|<tag(?:"[^"]*"|'[^']*'|\\s[^'"/>\\s]*)*?/?>(?: *\\n{2,}|\\s*$))`).replace(`comment`,uh).replace(/tag/g,`(?!(?:a|em|strong|small|s|cite|q|dfn|abbr|data|time|code|var|samp|kbd|sub|sup|i|b|u|mark|ruby|rt|rp|bdi|bdo|span|br|wbr|ins|del|img)\\b)\\w+(?!:|[^\\w\\s@]*@)\\b`).getRegex(),def:/^ *\[([^\]]+)\]: *<?([^\s>]+)>?(?: +(["(][^\n]+[")]))? *(?:\n+|$)/,heading:/^(#{1,6})(.*)(?:\n+|$)/,fences:wp,lheading:/^(.+?)\n {0,3}(=+|-+) *(?:\n+|$)/,paragraph:q(ih).replace(`hr`,mm).replace(`heading`,` *#{1,6} *[^
]`).replace(`|table`,``).replace(`blockquote`,` {0,3}>`).replace(`|fences`,``).replace(`|list`,``).replace(`|html`,``).replace(`lheading`,Eh).getRegex()}
,tg=/^\\([!"#$%&'()*+,\-./:;<=>?@\[\]\\^_`{|}~])/
,ng=/^(`+)([^`]|[^`][\s\S]*?[^`])\1(?!`)/
,rg=/^( {2,}|\\)\n(?![ \t\n]*$)[ \t]*/
,ig=/^(`+|[^`])(?:(?= {2,}\n)|[\s\S]*?(?:(?=[\\<!\[`*_]|\b_|$)|[^ ](?= {2,}\n)))/
,ag=/[\p{P}\p{S}]/u
,og=/[\s\p{P}\p{S}]/u
,sg=/[^\s\p{P}\p{S}]/u
,cg=q(/^((?![*_])punctSpace)/,`u`).replace(/punctSpace/g,og).getRegex()
,lg=/[\p{Pi}\p{Ps}"']/u
,ug=/(?!~)[\p{P}\p{S}]/u
,dg=/(?!~)[\s\p{P}\p{S}]/u
,fg=/(?:[^\s\p{P}\p{S}]|~)/u
,pg=q(/link|precode-code|html/,`g`).replace(`link`,/\[(?:[^\[\]`]+(?![^\[\]`])|(?<a>`+)[^`]+\k<a>(?!`))*?\]destination/).replace(`destination`,cm).replace(`precode-`,em?"(?<!`)()":"(^^|[^`])").replace(`code`,/(?<b>`+)[^`]+\k<b>(?!`)/).replace(`html`,lm).getRegex()
,mg=/^(?:\*+(?:((?!\*)punct)|([^\s*]))?)|^_+(?:((?!_)punct)|([^\s_]))?/
,hg=q(mg,`u`).replace(/punct/g,ag).getRegex()
,gg=q(mg,`u`).replace(/punct/g,ug).getRegex()
,_g=q(/^(?:\*+(?:((?!\*)(?!openQuote)punct)|([^\s*]))?)|^_+(?:((?!_)(?!openQuote)punct)|([^\s_]))?/,`u`).replace(/openQuote/g,lg).replace(/punct/g,ag).getRegex()
,vg=`^[^_*]*?__[^_*]*?\\*[^_*]*?(?=__)|^(?=[^_*]*_[^_*]*\\*)(?:[^_*]*(?![_*])punctSpace)?_(?!\\s)(?:(?:[^_*]*(?![_*])punctSpace)?\\*+(?=notPunctSpace))+[^_*]*[^\\s_*](?=_(?:(?!_)punctSpace|$))|[^*]+(?=[^*])|(?!\\*)punct(\\*+)(?=[\\s]|$)|notPunctSpace(\\*+)(?!\\*)(?=punctSpace|$)|(?!\\*)punctSpace(\\*+)(?=notPunctSpace)|[\\s](\\*+)(?!\\*)(?=punct)|(?!\\*)punct(\\*+)(?!\\*)(?=punct)|notPunctSpace(\\*+)(?=notPunctSpace)`
,yg=(e,t=sg,n=og,r=ag)=>e.replace(/notPunctSpace/g,t).replace(/punctSpace/g,n).replace(/punct/g,r).getRegex()
,bg=yg(q(vg,`gu`))
,xg=yg(q(vg,`gu`).replace(/\(\?=\[\\s\]\|\$\)/g,`(?=~*(?:[\\s]|$))`).replace(/\(\?=punctSpace\|\$\)/g,`(?=~*(?:punctSpace|$))`).replace(/\(\?=notPunctSpace\)/g,`(?=~*baseNotPunct)`).replace(/\(\?=punct\)/g,`(?=~*punct)`).replace(/baseNotPunct/g,sg),fg,dg,ug)
,Sg=yg(q(`^[^_*]*?__[^_*]*?\\*[^_*]*?(?=__)|[^*]+(?=[^*])|(?!\\*)punct(\\*+)(?=[\\s]|$)|notPunctSpace(\\*+)(?!\\*)(?=punctSpace|$)|(?!\\*)[\\s](\\*+)(?=notPunctSpace)|[\\s](\\*+)(?!\\*)(?=punct)|(?!\\*)punct(\\*+)(?!\\*)(?=punct)|(?:(?!\\*)punct|notPunctSpace)(\\*+)(?!\\*)(?=notPunctSpace)`,`gu`))
,Cg=yg(q(`^[^_*]*?\\*\\*[^_*]*?_[^_*]*?(?=\\*\\*)|^(?=[^_*]*\\*[^_*]*_)(?:[^_*]*(?![_*])punctSpace)?\\*(?!\\s)(?:(?:[^_*]*(?![_*])punctSpace)?_+(?=notPunctSpace))+[^_*]*[^\\s_*](?=\\*(?:(?!\\*)punctSpace|$))|[^_]+(?=[^_])|(?!_)punct(_+)(?=[\\s]|$)|notPunctSpace(_+)(?!_)(?=punctSpace|$)|(?!_)punctSpace(_+)(?=notPunctSpace)|[\\s](_+)(?!_)(?=punct)|(?!_)punct(_+)(?!_)(?=punct)`,`gu`))
,wg=yg(q(`^[^_*]*?\\*\\*[^_*]*?_[^_*]*?(?=\\*\\*)|[^_]+(?=[^_])|(?!_)punct(_+)(?=[\\s]|$)|notPunctSpace(_+)(?!_)(?=punctSpace|$)|(?!_)[\\s](_+)(?=notPunctSpace)|[\\s](_+)(?!_)(?=punct)|(?!_)punct(_+)(?!_)(?=punct)|(?:(?!_)punct|notPunctSpace)(_+)(?!_)(?=notPunctSpace)`,`gu`))
,Tg=q(/^~~?(?:((?!~)punct)|[^\s~])/,`u`).replace(/punct/g,ag).getRegex()
,Eg=yg(q(`^[^~]+(?=[^~])|(?!~)punct(~~?)(?=[\\s]|$)|notPunctSpace(~~?)(?!~)(?=punctSpace|$)|(?!~)punctSpace(~~?)(?=notPunctSpace)|[\\s](~~?)(?!~)(?=punct)|(?!~)punct(~~?)(?!~)(?=punct)|notPunctSpace(~~?)(?=notPunctSpace)`,`gu`))
,e_=q(tg,`g`).replace(`^`,``).getRegex()
,t_=q(/(`+)(?:[^`]|[^`][\s\S]*?[^`])\1(?!`)|`+|\\(punct)/,`gu`).replace(/punct/g,ag).getRegex()
;function n_(e=!1){return q(/^<(scheme:[^ \x00-\x1f<>]*|email)>/).replace(`scheme`,/[a-zA-Z][a-zA-Z0-9+.-]{1,31}/).replace(`email`,/[a-zA-Z0-9.!#$%&'*+/=?^_`{|}~-]+(@)label(?:\.label)repeat(?![-_])/).replace(/label/g,/[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?/).replace(`repeat`,e?`+`:`*`).getRegex()}
var r_=q(uh).replace(`(?:-->|$)`,`-->`).getRegex()
,i_=q(`^comment|^</[a-zA-Z][a-zA-Z0-9-]*\\s*>|^<[a-zA-Z][a-zA-Z0-9-]*(?:attribute)*?\\s*/?>|^<\\?[\\s\\S]*?\\?>|^<![a-zA-Z][\\s\\S]*?>|^<!\\[CDATA\\[[\\s\\S]*?\\]\\]>`).replace(`comment`,r_).replace(`attribute`,/\s+[a-zA-Z:_][\w.:-]*(?:\s*=\s*"[^"]*"|\s*=\s*'[^']*'|\s*=\s*[^\s"'=<>`]+)?/).getRegex()
,a_=q(/\[(?:brackets|\\[\s\S]|[^\[\]\\]+(?![^\[\]\\]))*\]/).replace(`brackets`,/\[(?:\\[\s\S]|[^\[\]\\]+(?![^\[\]\\]))*\]/).getRegex()
,o_=q(/(?:\[(?:brackets|\\[\s\S]|[^\[\]\\]+(?![^\[\]\\]))*\]|\\[\s\S]|`+(?!`)[^`]*?`+(?!`)|``+(?=\])|[^\[\]\\`]+(?![^\[\]\\`]))*?/).replace(`brackets`,a_).getRegex()
,s_=q(/(?:code|(?!code\][^`\[])label)/).replace(/code/g,/(?:[^`\[\]\\<]+(?![^`\[\]\\<])|<(?![a-zA-Z\/!?])|\\[\s\S]|`[^`\[\]]+`(?!`)|``(?!`)[^`\[\]]*(?:`[^`\[\]]+)*``(?!`))*/).replace(`label`,o_).getRegex()
,c_=/\\[^ \t\n\x00-\x1f]|\\(?=[ \t\n])|[^ \t\n\x00-\x1f\\()]+(?![^ \t\n\x00-\x1f\\()])/
,l_=q(/\((?:char)*\)/).replace(`char`,c_).getRegex()
,u_=q(/\((?:char|p1)*\)/).replace(`char`,c_).replace(`p1`,l_).getRegex()
,d_=q(/\((?:char|p2)*\)/).replace(`char`,c_).replace(`p2`,u_).getRegex()
,f_=q(/(?!<)(?:char|p3)+/).replace(`char`,c_).replace(`p3`,d_).getRegex()
,p_=q(/^\]\([ \t\n]*(href)(?:(?:[ \t]+(?:\n[ \t]*)?|\n[ \t]*)(title))?[ \t\n]*\)/).replace(`href`,q(/<(?:\\.|[^\n<>\\]+(?![^\n<>\\]))*>|bareHref|(?=\))/).replace(`bareHref`,f_).getRegex()).replace(`title`,/"(?:\\[\s\S]|[^"\\])*"|'(?:\\[\s\S]|[^'\\])*'|\((?:\\[\s\S]|[^()\\])*\)/).getRegex()
,m_=q(/^\]\[(ref)\]/).replace(`ref`,oh).getRegex()
,h_=q(/^!?\[(label)tail/).replace(`label`,s_).replace(`tail`,p_).getRegex()
,g_=q(/^!?\[(label)tail/).replace(`label`,s_).replace(`tail`,m_).getRegex()
,__=q(/^!?\[(ref)\](?:\[\])?/).replace(`ref`,oh).getRegex()
,v_=/(?![ \t\n]*\])(?:\\[\s\S]|[^\[\]\\]){1,999}/
,y_=/(?!\s*\])(?:\\[\s\S]|[^\[\]\\]){1,999}/
,b_=q(/(?:[^\[\]\\`]*(?:\[(?:brackets|\\[\s\S]|[^\[\]\\]+(?![^\[\]\\]))*\]|\\[\s\S]|`+(?!`)[^`]*?`+(?!`)|``+(?=\]))){0,999}?[^\[\]\\`]*?/).replace(`brackets`,a_).getRegex()
,x_=q(`reflink|nolink(?!\\()`,`g`).replace(`reflink`,q(/^!?\[(label)\]\[(ref)\]/).replace(`label`,b_).replace(`ref`,v_).getRegex()).replace(`nolink`,q(/^!?\[(ref)\](?:\[\])?/).replace(`ref`,v_).getRegex()).getRegex()
,S_=q(/(?:char+dot)+char*[a-zA-Z](?!char|dot)/).replace(/char/g,/(?:[\w-]|\\[-_])/).replace(/dot/g,/\\?\.(?=[a-zA-Z0-9])/).getRegex()
,C_=q(/(?:[A-Za-z0-9._+-]|\\[._+-])+(@)domain/).replace(`domain`,S_).getRegex()
,w_=q(/(?:mailto:email|xmpp:email(?:\/[A-Za-z0-9@.]+)?)/).replace(/email/g,/(?:[A-Za-z0-9._+-]|\\[._+-])+@domain/).replace(/domain/g,S_).getRegex()
,T_={anyPunctuation:e_,anyPunctuationOutsideCode:t_,autolink:n_(),blockSkip:pg,br:rg,code:ng,del:wp,delLDelim:wp,delRDelim:wp,emStrongLDelim:hg,emStrongRDelimAst:bg,emStrongRDelimUnd:Cg,escape:tg,link:h_,nolink:__,punctuation:cg,reflink:g_,reflinkSearch:x_,tag:i_,text:ig,url:wp}
,E_={...T_,autolink:n_(!0),emStrongLDelim:_g,emStrongRDelimAst:Sg,emStrongRDelimUnd:wg,link:q(/^!?\[(label)\]\((.*?)\)/).replace(`label`,o_).getRegex(),reflink:q(/^!?\[(label)\]\s*\[([^\]]*)\]/).replace(`label`,o_).getRegex(),nolink:q(/^!?\[(ref)\](?:\[\])?/).replace(`ref`,sh).getRegex(),reflinkSearch:q(`reflink|nolink(?!\\()`,`g`).replace(`reflink`,q(/^!?\[(label)\]\[(ref)\]/).replace(`label`,b_).replace(`ref`,y_).getRegex()).replace(`nolink`,q(/^!?\[(ref)\](?:\[\])?/).replace(`ref`,y_).getRegex()).getRegex()}
,e1=/(?:mailto|xmpp):/
,t1=/(?:[a-zA-Z0-9\-]|[^\x00-\x7F\s\p{P}])/u
;function n1(e){return q(/^(?:emailHead[^a-zA-Z0-9](?=emailProtocol)|(`+|~+|[^`~])(?:(?=[`~])|(?= {2,}\n)|emailAhead[\s\S]*?stopAhead(?:(?=[\\<!\[`*~_]|\b_|protocolStart(?:protocol):\/\/|wwwStart|$)|[^ ](?= {2,}\n)|[^a-zA-Z0-9](?=emailProtocol)emailTail)))/).replace(`emailHead`,e?/[A-Za-z0-9.+-]+(?=@)|/:``).replace(`emailAhead`,e?/(?=[emailChars]+@)|/:``).replace(`emailTail`,e?/|[^emailChars](?=[emailChars]+@)/:``).replace(/emailChars/g,"a-zA-Z0-9.!#$%&'*+\\/=?_`{\\|}~-").replace(`stopAhead`,e?``:/(?=[\\<!\[`*~_]|(?:protocol):\/\/|www\.|[^ ] {2,}\n|[^a-zA-Z0-9]emailProtocol|$)/).replace(`protocolStart`,em?`(?<![a-zA-Z])`:``).replace(/protocol/g,im).replace(/emailProtocol/g,e1).replace(`wwwStart`,em?`(?<![^\\s*_~(])www\\.`:`www\\.`).getRegex()}
function r1(e){return q(e).replace(/\{2,\}/g,`*`).getRegex()}
var i1={...T_,emStrongRDelimAst:xg,emStrongLDelim:gg,delLDelim:Tg,delRDelim:Eg,url:q(/^emailProtocol|^((?:protocol):\/\/|www\.)(?!invalidDomain)(?:domainChar+\.?)+[^\s<]*|^email/,`u`).replace(`domainChar`,t1).replace(`invalidDomain`,am).replace(`emailProtocol`,w_).replace(`protocol`,im).replace(`email`,C_).getRegex(),del:/^(~~?)(?=[^\s~])((?:\\[\s\S]|[^\\])*?(?:\\[\s\S]|[^\s~\\]))\1(?=[^~]|$)/,text:n1(!0)}
,a1={...i1,br:q(rg).replace(`{2,}`,`*`).getRegex(),text:r1(i1.text)}
,o1={bare:q(/(^|[^A-Za-z0-9._+\\-]|\\(?![._+-]))(?:[A-Za-z0-9._+-]|\\[._+-])+(?=@domain)/,`g`).replace(`domain`,S_).getRegex(),urlStart:q(/^(?:(?:protocol):\/\/|www\.domainChar|emailProtocol)/,`u`).replace(`domainChar`,t1).replace(`protocol`,im).replace(`emailProtocol`,e1).getRegex(),text:n1(!1),plainText:/^(?:`+|~+|[^`~])[^\\<!\[`*~_]*/,textStop:/ {2}\n|:\/\/|www\.|(?:mailto|xmpp):/}
,s1={...o1,text:r1(o1.text),textStop:q(o1.textStop).replace(` {2}`,``).getRegex()}
,c1={normal:xh,gfm:wh,pedantic:eg}
,Y={normal:T_,gfm:i1,breaks:a1,pedantic:E_}
,l1={"&":`&amp;`,"<":`&lt;`,">":`&gt;`,'"':`&quot;`,"'":`&#39;`}
,u1=e=>l1[e]
;function d1(e,t){if(t){if(J.escapeTest.test(e))return e.replace(J.escapeReplace,u1)}else if(J.escapeTestNoEncode.test(e))return e.replace(J.escapeReplaceNoEncode,u1);return e}
var f1=`€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ`
;function p1(e,t){if(e===void 0&&t===void 0)return`&`;let n=e===void 0?Number.parseInt(t,16):Number.parseInt(e,10)
;return n===0||n>1114111||n>=55296&&n<=57343?`�`:n>=128&&n<=159?f1.charAt(n-128):String.fromCodePoint(n)}
function m1(e,t=!1){if((!t||!e.includes(`%`))&&J.unchangedUrl.test(e))return e;try{let n=e.includes(`%`)
;e=encodeURI(e),n&&(e=e.replace(t?J.percentDecodeHex:J.percentDecode,`%`))
}catch{return null}return e}
function h1(e,t){let n=e.includes(`\\|`)
,r=n?function(e){let t=[]
,n=0
;for(let r=e.indexOf(`|`)
;r!==-1;r=e.indexOf(`|`,r+1)){let i=r
;for(;i>n&&e[i-1]===`\\`;)i--;
(r-i)%2||(t.push(e.slice(n,r)),n=r+1)
}return t.push(e.slice(n)),t}(e):e.split(`|`)
;if(J.tableContent.test(r[0])||r.shift(),r.length>0&&!J.tableContent.test(r[r.length-1])&&r.pop(),t)for(r.length>t&&(r.length=t);r.length<t;)r.push(``);
for(let e=0
;e<r.length;e++){let t=r[e]
,i=t.search(J.tableContent)
;if(i===-1){r[e]=``;
continue}let a=t.length
;for(;a>i+1&&!J.tableContent.test(t[a-1]);){let e=t[a-1]
;do a--;
while(t[a-1]===e)}let o=t.slice(i,a)
;r[e]=n?o.replace(J.slashPipe,`|`):o
}return r}
function g1(e,t){let n=e.length
;for(;n>0&&e[n-1]===t;)n--;
return e.slice(0,n)}
function _1(e){let t=e.length
;for(;t>0;){let n=e.charCodeAt(t-1)
;if(n!==32&&n!==9&&n!==10)break;t--
}return e.slice(0,t)}
function v1(e){let t=e.length
;for(;t>0;){let n=e.charCodeAt(t-1)
;if(n!==32&&n!==9&&n!==10)break;t--
}let n=e.indexOf(`
`,t)
;return n===-1?e:t===0?``:e.indexOf(`
`,n+1)===-1?e:e.slice(0,n)}
function y1(e,t=!1){let n
;if(t)n=e.trim().replace(J.multipleSpaceGlobal,` `);
else{let t=e.replace(J.multipleSpaceTabGlobal,` `)
,r=+!!t.startsWith(` `)
,i=t.endsWith(` `)?t.length-1:t.length
;n=r||i<t.length?t.slice(r,i):t
}let r=n.toLowerCase()
;return r.includes(`ı`)?r.split(`ı`).map(e=>e.toUpperCase().toLowerCase()).join(`ı`):r.toUpperCase().toLowerCase()}
function b1(e,t){if(e.indexOf(t[0])===-1&&e.indexOf(t[1])===-1)return-1;let n=0
;for(let r=0
;r<e.length;r++)if(e[r]===`\\`)r++;
else if(e[r]===t[0])n++;
else if(e[r]===t[1]&&--n<0)return r;return n>0?-2:-1}
var x1=`?!.,:*_'"~`
;function S1(e){return e>=65&&e<=90||e>=97&&e<=122}
function C1(e,t,n,r){let i=0
;for(let a=0
;a<t;a++)e[a]===n?i--:e[a]===r&&i++;
return i}
function w1(e){let t=e.length
,n
,r
;for(;t>0;){let i=e[t-1]
;if(i===`)`){if((n??=C1(e,t,`(`,`)`))<=0)break;n--,t--
}else if(i===`]`){if((r??=C1(e,t,`[`,`]`))<=0)break;r--,t--
}else if(i===`;`){let n=t-2
;for(;n>=0&&S1(e.charCodeAt(n));)n--;
t=n>=0&&n<t-2&&e[n]===`&`?n:t-1
}else if(x1.includes(i))t--;
else break}return t}
var T1=new WeakMap
,E1=0
;function e0(e,t){let n={"*":-1,_:-1}
,r=-1
,i=e.length
;for(let a=0
;a<i;a++){let o=e[a]
;if(o!==`*`&&o!==`_`&&o!==`~`)continue;let s=a+1
;for(;s<i&&e[s]===o;)s++;
if(a>0){let i=e[a-1]
;i!==` `&&i!==`	`&&i!==`
`&&i!==`\r`&&i!==`\f`&&(o===`~`?r=a:(n[o]=a,t&&(t.closerRunStarts[o].push(a),t.closerCharSuffix[o].push(s-a))))
}a=s-1
}return{maskedSrc:e,lastPossibleEmStrongCloserIndex:n,lastPossibleDelCloserIndex:r}}
function t0(e){let t={closerRunStarts:{"*":[],_:[]},closerCharSuffix:{"*":[],_:[]}}
;e0(e,t);
for(let e
 of[`*`,`_`]){let n=t.closerCharSuffix[e]
;for(let e=n.length-2
;e>=0;e--)n[e]+=n[e+1]
}return t}
function n0(e){let t=T1.get(e)
;t&&(t.pop()?.code&&E1--,t.length===0&&T1.delete(e))
}
function r0(e,t){let n=T1.get(e)?.at(-1)
;return n?.maskedSrc===t?n:void 0}
function i0(e,t){return r0(e,t)??e0(t)}
function a0(e,t,n){return i0(e,t).lastPossibleEmStrongCloserIndex[n]}
function o0(e,t,n,r){let i=r0(e,t)
,a=i?i.closerRunIndex??=t0(t):t0(t)
,o=a.closerRunStarts[n]
,s=0
,c=o.length
;for(;s<c;){let e=s+c>>>1
;o[e]<r?s=e+1:c=e
}return s<o.length?a.closerCharSuffix[n][s]:0}
function s0(e,t){return i0(e,t).lastPossibleDelCloserIndex}
function c0(e,t){let n=T1.get(e)?.at(-1)?.tag
;return n&&n.currentSrc===t?n:void 0}
function l0(e,t){let n=e.lastGt??=e.src.lastIndexOf(`>`)
;if(n<=t)return!1;let r=e.src
,i=r.charCodeAt(t+1)
;return i===63?(e.lastPiEnd??=r.lastIndexOf(`?>`))>=t+2:i===33?r.charCodeAt(t+2)===45&&r.charCodeAt(t+3)===45?(e.lastCommentEnd??=r.lastIndexOf(`-->`))>=t+2:r.startsWith(`<![CDATA[`,t)?(e.lastCdataEnd??=r.lastIndexOf(`]]>`))>=t+9:n>=t+3:!0}
function u0(e,t){let n=t
;for(;e.charCodeAt(n)===96;)n++;
return n-t}
function d0(e,t,n){for(;(t=e.indexOf("`",t))!==-1;){let r=u0(e,t)
;if(r===n)return t;t+=r
}return-1}
function f0(e,t=0){let n=t
,r=``
;for(let t
 of e)if(t===`	`){let e=4-n%4
;r+=` `.repeat(e),n+=e
}else r+=t,n++;
return r}
function p0(e,t,n){let r=n.blockquoteFenceClose.exec(e)?.[1]
;return r&&r[0]===t[0]&&r.length>=t.length}
function m0(e,t){let n=0
,r=0
;for(;e[r]===` `||e[r]===`	`;){let i=e[r]===`	`?4-n%4:1
;if(n+i>t)return n<t?` `.repeat(n+i-t)+e.slice(r+1):e.slice(r);n+=i,r++
}return e.slice(r)}
function h0(e){let t=``
,n=0
;for(let r=0
;r<e.length;r++){let i=e[r]
,a=``
,o=0
,s=0
,c=0
,l=0
,u=0
;for(;u<i.length&&c<l+4;u++)if(i[u]===` `||i[u]===`	`)c+=i[u]===` `?1:4-c%4;
else if(i[u]===`>`&&(!t||o<n))a+=` `.repeat(c-a.length)+`>`,c++,o++,s=u+1,l=c+ +(i[s]===` `||i[s]===`	`);
else break;o!==n&&(t=``);
let d=o?a+` `.repeat(c-a.length)+i.slice(u):i
,f=d.slice(l)
;if(t){if(!p0(f,t,J)){i[s]===`	`&&a.length%4!=3&&(a+=` `.repeat(4-a.length%4),s++),e[r]=a+i.slice(s);
continue}t=``
}else{if(J.blockquoteListItemStart.test(f))break;t=J.blockquoteFenceOpen.exec(f)?.[1]??``,n=o
}e[r]=d
}}
var g0=33
,_0=63
,v0=c1.normal.fences
,y0=c1.normal.lheading
,b0=c1.normal.lheadingAfterDef
,x0=c1.gfm.paragraph
,S0=J.listIsTask
,C0=9
,w0=10
,T0=32
,E0=33
,ev=45
,tv=60
,nv=61
,rv=91
,iv=92
,av=96
,ov=126
,sv=Y.normal.tag
,cv=Y.normal.autolink
,lv=Y.normal.code
,uv=Y.normal.anyPunctuationOutsideCode
,dv=Y.normal.anyPunctuation
,fv=Y.normal.link
,pv=Y.normal.reflink
,mv=10
;function hv(e,t,n,r,i,a,o,s){return!s&&i&&(!a||!o||e.charCodeAt(1)===g0||e.charCodeAt(1)===_0)?n.exec(e)||(r?t.exec(e):null):(r?t.exec(e):null)||(i?n.exec(e):null)}
function gv(e,t,n,r){if(n===lv){let n=u0(e,t)
;if(!r.has(n)){let i=d0(e,t+n,n)
;if(i!==-1)return i+n-1;r.add(n)
}return t+n-1}let i=n.exec(e.slice(t))
;return i?t+i[0].length-1:t}
function _v(e,t,n){let{anyPunctuation:r}=t.inline
,i=r===dv&&!e.includes(`\\`)?e:e.replace(r,`$1`)
;if(n||!i.includes(`&`))return i;let a=i!==e
;return!a&&!t.other.numericCharacterReference.test(i)?i:function(e,t,n){let{anyPunctuation:r}=t.inline
,{numericCharacterReferenceOrAmpersand:i,escapeTestNoEncode:a}=t.other
,o=[]
,s=``
;function c(e){if(e.includes(`&`)){let t=e.split(`&`)
;s+=t[0];
for(let e=1
;e<t.length;e++)o.push(s),s=t[e]
}else s+=e
}
function l(e){let t=0
,n
;for(i.lastIndex=0;(n=i.exec(e))&&n[0]&&(s+=e.slice(t,n.index),c(p1(n[1],n[2])),t=n.index+n[0].length,i.global););s+=e.slice(t)
}
let u=0
;if(n){r.lastIndex=0;
let t
;for(;(t=r.exec(e))&&t[0]&&(l(e.slice(u,t.index)),c(t.length>1?t[1]??``:`$1`),u=t.index+t[0].length,r.global););}if(l(e.slice(u)),!o.length)return s;o.push(s);
let d=o[0]
;for(let e=1
;e<o.length;e++){let t=o[e]
,n=t.indexOf(`;`)
;d+=(n>0&&!a.test(`&`+t.slice(0,n+1))?`&amp;`:`&`)+t
}return d}(e,t,a)}
function vv(e,t,n,r,i){let a=t.href
,o=t.title||null
,s=function(e,t){if(!e.includes(`\\`)||!e.includes(`\\[`)&&!e.includes(`\\]`))return e;let n=``
,r=0
,i
;for(let a=0
;a<e.length;a++)e[a]===`\\`&&e[a+1]!==void 0?((e[a+1]===`[`||e[a+1]===`]`)&&(n+=e.slice(r,a)+e[a+1],r=a+2),a++):e[a]==="`"&&(a=gv(e,a,t.inline.code,i??=new Set));
return r===0?e:n+e.slice(r)}(e[1],i)
,c=e[0].charAt(0)===`!`
,l=r.state.inLink
,u=r.state.linkEmitted
,d=r.state.inRawBlock
;r.state.inLink=!0,r.state.linkEmitted=!1;
let f
,p=!1
,m=!1
;try{f=r.inlineTokens(e[1]),p=r.state.linkEmitted,m=!0
}finally{r.state.linkEmitted=u,r.state.inLink=l,(c||!m)&&(r.state.inRawBlock=d)
}if(c)p&&!r.options.pedantic&&(r.state.linkEmitted=!0);
else{if(p){r.state.inRawBlock=d;
return}r.state.linkEmitted=!0
}return{type:c?`image`:`link`,raw:n,href:a,title:o,text:s,tokens:f}}
var yv=J.beginningSpace
,{exec:bv,source:xv,flags:Sv}=yv
;function Cv(e,t,n){return e.includes(`	`)?e.replace(n.leadingSpaceTab,e=>f0(e,t)):e}
function wv(e){let t=e.indexOf(`
`)
;return t<0?e:e.slice(0,t)}
function Tv(e,t,n){let r=t.listTextInterrupt.exec(e)
;return!r||n&&r[0]===`|`}
function Ev(e,t,n){if(e.unsure)return;if(e.fence){p0(t,e.fence,n.other)&&(e.fence=``);
return}let r=n.other.blankLine.test(t)
;if(e.html){(e.html===n.other.blankLine?r:e.html.test(t))&&(e.html=null);
return}if(r){e.paragraph=!1;
return}let i=t.search(n.other.nonSpaceChar)
;if(i>=4)return;let a=t[i]
;if((a===`-`||a===`_`||a===`*`)&&n.block.hr.test(t)||e.paragraph&&n.other.listSetextUnderline.test(t)){e.paragraph=!1;
return}if(a===`>`||(e.paragraph?n.other.listInterruptsParagraph:n.other.blockquoteListItemStart).test(t)){e.unsure=!0;
return}let o=!1
;if(a===`<`){let r=n.other.listHtmlBlockStart.exec(t)
;if(r){let i=n.other.listHtmlBlockEnds[r.slice(1).findIndex(Boolean)]
;e.html=i.test(t)?null:i,o=!0
}else(n.other.htmlBeginRegex(4).test(t)||!e.paragraph&&n.block.html.test(t))&&(e.html=n.other.blankLine,o=!0)
}else(a==="`"||a===`~`)&&(e.fence=n.other.blockquoteFenceOpen.exec(t)?.[1]??``);
e.paragraph=!o&&!e.fence&&!(a===`#`&&n.block.heading.test(t))
}
function ey(e,t,{other:n}){if(e===`?`)return e;if(e)return p0(t,e,n)?``:e;let r=0
;for(;r<3&&t[r]===` `;)r++;
return t[r]===`<`||t[r]===`>`||n.blockquoteListItemStart.test(t)?`?`:t[r]!=="`"&&t[r]!==`~`?``:n.blockquoteFenceOpen.exec(t)?.[1]??``}
function ty(e){let t=0
;for(let n=e.indexOf(`
`)
;n>=0;n=e.indexOf(`
`,n+1))t++;
return t}
function ny(e,t,n,r,i){for(let a=0
;a<e.length;a++){let o=e[a]
,s=n
;if(a<e.length-1&&(n+=ty(o.raw)),r&&o.type===`list`){let e=o.items
,n=s
;for(let a=0
;a<e.length;a++)ny(e[a].tokens,t,n,r,i),a<e.length-1&&(n+=ty(e[a].raw));
continue}if(o.type!==`code`||o.codeBlockStyle===`indented`)continue;let c=o.raw.split(`
`)
,l=c.at(-1)?c:c.slice(0,-1)
,u=l[0].trimStart()
,d=i.blockquoteFenceOpen.exec(l[0])?.[1]
,f=l.length>1?i.blockquoteFenceClose.exec(l.at(-1))?.[1]:void 0
;if(!d||!t[s]?.endsWith(u))continue;let p=s+(f?.[0]===d[0]&&f.length>=d.length?l.length-1:c.length)
;if(p>t.length)continue;let m=t.slice(s+1,p)
;if(!m.some(e=>e.includes(`	`)))continue;let h=f0(t[s].slice(0,-u.length)).length
,g=h-(l[0].length-u.length)
;if(g<0||!m.every((e,t)=>{let n=c[t+1]
,r=Cv(e,0,i)
,a=r.search(i.nonSpaceChar)
,o=a>=0&&a<g&&r===n?r:r.slice(g)
;return o===n||t===c.length-2&&n&&_1(o)===n}))continue;let _=m.map(e=>m0(e,h)).join(`
`)
;o.text=!_||_.endsWith(`
`)?_+`
`:_
}}
function ry(e,t,n,r){for(let i=0
;i<e.length;i++){let a=e[i]
;if(a.type===`list`)ry(a.items,t,n,r);
else if(a.type===`list_item`)ry(a.tokens,t,n,r);
else if(a.type===`code`&&a.codeBlockStyle===`indented`){let e=a.text.split(`
`)
;for(let i=0
;i<e.length;i++){let a=t[n+i]
,o=e[i]
;if(o[0]!==` `||!a)continue;let s=a.indexOf(`	`)
;if(s<0)continue;let c=o.replace(r.leadingSpaceTab,``)
;if(!a.endsWith(c))continue;let l=a.length-c.length
;if(s>=l)continue;let u=a.slice(0,l)
,d=_1(u)
;if(d){if(i||!r.onlyMarkers.test(d))continue;let t=f0(d).length
,n=m0(` `.repeat(t)+u.slice(d.length),t+5)
;n.includes(`	`)&&(e[i]=n+c)
}else{let t=f0(u).length-(o.length-c.length)
;t>=4&&(e[i]=m0(a,t))
}}a.text=e.join(`
`)
}if(i===e.length-1)break;n+=ty(a.raw)
}}
function iy(e,t,n){let r=e
,i=0
,a=+!!e.startsWith(` >`)
,o=!0
,s
;for(;!t.test(r)&&(s=n.other.nestedBlockMarker.exec(r));){let t=e.length-r.length+s[0].search(n.other.nonSpaceChar)
;o&&(i+=t-a,a=t),o=e[t]!==`>`,r=r.slice(s[0].length),o||(a=e.length-r.length)
}let c=e.search(n.other.nonSpaceChar)
;return c>1&&e[c]===`>`?[r,-1]:[r,o?i+e.length-r.length+r.search(n.other.nonSpaceChar)-a:i]}
function ay(e,t){return t.orderedListText.test(e)&&!t.listInterruptsParagraph.test(e)}
function oy(e,t,n){let r=``
,i
;for(;i=n.other.nestedListMarkerSpace.exec(e);){let n=f0(i[0],t)
;if(r+=n,t+=n.length,e=e.slice(i[0].length),n.length-i[1].length>4)break}return r+e}
function sy(e,t){return!!((e+t)%3||!(e%3||t%3))}
function cy(e,t,n,r,i){let a=e.charCodeAt(0)===E0?2:1
;if(e.charCodeAt(a-1)!==rv)return null;let o=[]
,s=0
,c=0
;for(let l=a
;l<e.length;l++)switch(e[l]){case`\\`:if(e[l+1]==="`")return null;l++;
break;case"`":{let t=l
;for(;e[l+1]==="`";)l++;
let n=l+1-t
,r=o.length-1
;for(;r>=0&&o[r].length!==n;)r--;
if(r>=0)c=o[r].depth,o.length=r;
else if(o.push({start:t,length:n,depth:c})>mv)return null;break}case`[`:if(++s>mv)return null;c++;
break;case`]`:{if(--c>=0)break;if(e[l+1]!==n)return null;let s=e.slice(a,l)
,u=s.includes("`")?t.exec(e.slice(l)):null
;return!u||o.some(t=>lv.test(e.slice(t.start)))||ly(e,s,a,r,i,!0)?null:[e.slice(0,l)+u[0],s,...u.slice(1)]}}return null}
function ly(e,t,n,r,i,a=!1){if(!t.includes(`<`))return!1;let o=r.inline.tag===sv
,s=r.inline.autolink===cv
,c=o||s?c0(i,e)??{src:e,currentSrc:e}:void 0
,l=c?c.src.length-e.length:0
,u=c?c.lastGt??=c.src.lastIndexOf(`>`):0
,d
;if(o&&s&&u<=l+n)return!1;for(let i=0
;i<t.length;i++){if(t[i]===`\\`){i++;
continue}if(t[i]==="`"){i=gv(t,i,r.inline.code,d??=new Set);
continue}if(t[i]!==`<`)continue;let f=l+n+i
;if(o&&s&&u<=f)return!1;let p=hv(e.slice(n+i),r.inline.tag,r.inline.autolink,!o||l0(c,f),!s||u>f,o,s)
;if(p){if(p[0].length>t.length-i||a&&r.other.bracketOrBacktick.test(p[0]))return!0;i+=p[0].length-1
}}return!1}
function uy(e){if(!e)return!1;let t=e.length-1
;for(;t>=0&&e[t].type===`space`;){if(e[t].raw.includes(`
`))return!1;t--
}let n=e[t]
;return!n||n.raw.endsWith(`
`)?!1:n.type===`paragraph`||n.type===`text`||n.type===`def`?!0:n.type===`list`?uy(n.items.at(-1)?.tokens):n.type===`blockquote`&&uy(n.tokens)}
var dy=new WeakMap
;function fy(e,t){if(e.ahead&&(e.ahead.left-=t)<0)throw Error()}
function py(e,t,n,r){let{state:i,inlineQueue:a,tokens:o}=e
,{links:s}=o
;n.left-=t.length,n.depth++,e.state={...i,top:!1,lineColumn:r,ahead:n},e.inlineQueue=[],o.links=Object.create(null);
try{return uy(e.blockTokens(t,[]))}catch{return!0}finally{e.state=i,e.inlineQueue=a,o.links=s,n.depth--
}}
function my(e,t){return e.includes(`	`)&&e.split(`
`).some(e=>t.tableDelimiterRow.test(e.trimStart().replace(t.nestedContainerMarkers,``)))}
function hy(e,t){return(t?.lineColumn?.(e.length-e.indexOf(`
`)-1)??0)<0}
function gy(e,t){if(!e||!t.other.tableDelimiter.test(e[2]))return;let n=h1(e[1])
,r=h1(e[2])
;if(n.length===r.length)return[n,r]}
function _y(e,t,n,r,i){if(!r.gfm||r.pedantic||!n.other.tableDelimiter.test(e))return-1;for(let r=0
,a
;(a=e.indexOf(`
`,r))>=0;r=a+1){let a=n.other.tableHeader.exec(e.slice(r))
;if(a&&!hy(t.slice(r),i))return gy(a,n)?r:-1}return-1}
var vy=new Set([`code`,`heading`,`hr`,`html`,`table`])
;function yy(e,t,n,r,i,a,o,s,c,l){let{rules:u,lexer:d,options:f}=l
,{block:p,other:m}=u
,{inlineQueue:h}=d
,{pedantic:g,gfm:_}=f
,v=_&&!g
,y=m.nextBulletRegex(i)
,b=m.hrRegex(i)
,x=m.fencesBeginRegex(i)
,S=(g?m.pedanticHeadingBeginRegex:m.headingBeginRegex)(i)
,C=m.htmlBeginRegex(i)
,w=m.blockquoteBeginRegex(i)
,T
,E
,D=0
,ee=!1
,te=!1
,O=g?-2:-1
,ne=0
,k=0
,re=!1
,ie=!0
,ae=0
,oe={fence:``,html:null,paragraph:!1,unsure:!1}
,se=0
;for(;e;){let f=wv(e)
,A=g?f.replace(m.listReplaceNesting,`  `):f
,ce=!g&&c?.(e.length)===-2
;if(!ce&&(y.test(A)||w.test(A)||x.test(A)||S.test(A)||C.test(A)||b.test(A)))break;let le=g?A:Cv(A,0,m)
,ue=le.search(m.nonSpaceChar)
;if(!ce&&ue>=i||m.blankLine.test(A))r+=`
`+le.slice(i),te=!1;
else{if(n)break;let e=v&&m.tableDelimiterRow.test(A)
;if(!g&&!te){for(let e
 of r.slice(se).split(`
`))Ev(oe,e,u);
if(oe.fence||oe.html&&(s||Cy(l)))break;let n=!1
,c=``
,f=r.slice(ae).split(`
`)
;for(let t=0
;t<f.length;t++){let o=f[t]
;if(O===-2)continue;let s=o.search(m.nonSpaceChar)
,l=(O===-1||k<0)&&!ie
;if(ie=s<0,ae+=o.length+1,c&&(s<0||s>=O)){c=ey(c,o.slice(O),u);
continue}if(c=``,e&&s<0&&O>0&&!ne){n=!0;
continue}if(n&&s>=O+4)continue;if(n=!1,s<0){O=-1;
continue}let d=o.slice(s)
;if(e&&(k=-1),O>=0){let t=k>=0?k:O
;if(s>=t+4||Tv(d,m,e)||e&&m.blockquoteListItemStart.test(d)&&!m.listInterruptsParagraph.test(d)||s>=O&&k===O&&ay(d,m)||re&&s>=t&&d[0]===`>`&&ay(d.replace(m.blockquoteSetextReplace2,``),m))continue}O=-1;
let h=e?f0(o,a+i):o
,[g,_]=h.includes(`	`)?[h,s]:iy(h,b,u)
,v=g.search(m.nonSpaceChar)
;if(v<0)continue;let y=g.slice(v)
;if(v<4&&Tv(y,m,e)){O=h.length-y.length;
let t=h.indexOf(`>`)
;e&&t>=0&&t<O&&(O=t),ne=g===h?O+4:0,k=_,re=t===_&&h.lastIndexOf(`>`,O)===t,(l&&d[0]!==`>`&&!m.listInterruptsParagraph.test(d)||p.def.test(y)||e&&(h.includes(`|`)||h.includes(`>`)))&&(k=-1)
}else if(e&&g!==h&&!m.blockquoteStart.test(h)){if(O=h.length-g.length,y[0]===`<`){let e=t+1
,n=ae-1
;for(;e<f.length;){let t=f[e].search(m.nonSpaceChar)
;if(t>=0&&t<O)break;n+=f[e].length+1,e++
}let i=g+r.slice(ae-1,n)
;p.html.exec(i)?.[0]===i&&(c=`?`)
}else c=m.blockquoteFenceOpen.exec(g)?.[1]??``;
ne=0,n=!0
}else v<4&&"`~<".includes(y[0])&&(O=-2)
}if(c)break;if(m.onlyMarkers.test(t)&&(s?s.depth<2:Cy(l))){let t=_1(r)
,n=2*r.length+100
,i=s?0:dy.get(h)??2e4
,a=s??{left:n+i-D,depth:0}
;if(t.length<=a.left){let r=py(d,t,a,T||E||e||v&&my(t,m)?e=>{let n=t.length-e
;return E?.has(n)?-2:T?.has(n)?-1:o}:void 0)
;if(s||(D=n-Math.max(a.left-i,0),a.left<i&&dy.set(h,Math.max(a.left,0))),!r){ee=!!e&&t.includes(`	`);
break}}}n&&(O=-1)
}let c=t
;if(!g&&!r.includes(`
`)&&!t.includes(`	`)&&([c]=iy(t,b,u),m.blankLine.test(c)))break;let f=!te&&c.replace(m.tabCharGlobal,`    `).search(m.nonSpaceChar)>=4
;if(!te){if(f&&O<0||x.test(c)||S.test(c)||C.test(c)||b.test(c)||c!==t&&p.html.test(c))break;if(!g){let e=t.replace(m.nestedContainerMarkers,``)
;if(p.fences.test(e)||p.heading.test(e)||p.hr.test(e))break}}let y=!g&&m.listSetextUnderline.test(A)&&(ce||f||te||!A.includes(`	`)&&p.lheading.test(`${t}
${A}`))
,w=le.slice(ue)
,de=y?` `.repeat(f?ne:O>=0&&!ne?0:4)+A.trimStart():A
;if(e)ce||(T??=new Set).add(r.length+1),de=A.trimStart();
else if(!ce&&O>=0&&!ne&&k>=0&&ue>=4&&k+4<=ue+i)de=!_&&O>k&&Tv(w,m)?w:` `.repeat(Math.max(k+4,O>k?ue:0))+w;
else{if(!ce){let e=!g&&!te&&le.startsWith(`    `)?p.list.exec(t):null
;if(e?.[2]){let t=e[1].length
,n=Cv(e[2],t,m)
,r=n.search(m.nonSpaceChar)
;r>0&&r<=4&&!m.nestedBlockMarker.test(n.slice(r))&&ue>=t+r&&m.listInterruptsParagraph.test(le.slice(t+r))&&(de=`    ${le}`)
}}Tv(w,m)||(k=-1)
}ce&&(E??=new Set).add(r.length+1),r+=`
`+de,se=ae=r.length+1,oe.paragraph=!0,te=!0
}n=m.blankLine.test(A),e=e.slice(f.length+1),t=le.slice(i)
}return{src:e,itemContents:r,lazyRows:T,endedByRow:ee,quoteLazyRows:E}}
var X=class{constructor(e){j(this,`options`,void 0),j(this,`rules`,void 0),j(this,`lexer`,void 0),this.options=e||xp
}
space(e){let t=this.rules.block.newline.exec(e)
;if(t&&t[0].length!==0)return{type:`space`,raw:t[0]}}
code(e){let t=this.lexer?.state.lastToken?.type
;if(!this.options.pedantic&&(t===`def`||this.options.gfm&&(t===`paragraph`||t===`text`)))return;let n=this.rules.block.code.exec(e)
;if(!n)return;let r=this.options.pedantic?n[0]:v1(n[0]).replace(this.rules.other.codeTrailingBlankLine,``)
;return{type:`code`,raw:r,codeBlockStyle:`indented`,text:r.replace(this.rules.other.codeRemoveIndent,``)}}
fences(e){let t=this.rules.block.fences.exec(e)
;if(!t)return;let n=t[0]
,r=this.lexer.state.top&&!this.lexer.state.inBlockquote
,i=function(e,t,n,r){let i=n.other.indentCodeCompensation.exec(e)
;if(i===null)return t;let a=i[1].length
,{beginningSpace:o}=n.other
;if(a<=3&&!t.includes(`	`)&&o===yv&&o.exec===bv&&o.source===xv&&o.flags===Sv){let e=``
,n=0
,r=0
;do{let i=r
;for(;i<r+a&&t[i]===` `;)i++;
i>r&&(e+=t.slice(n,r),n=i),r=t.indexOf(`
`,i)+1
}while(r);return e+t.slice(n)}return t.split(`
`).map(t=>{let i=n.other.beginningSpace.exec(t)
;if(i===null)return t;let[o]=i
,s=o.indexOf(`	`)
;if(s!==-1&&s<a){if(r)return` `.repeat(4-a)+t.slice(s+1);if(e[a]===`~`)return t}return t.slice(Math.min(o.length,a))}).join(`
`)}(n,t[3]||``,this.rules,r)
;t[3]!==void 0&&(i===``||i.endsWith(`
`))&&(i+=`
`),!r&&this.rules.block.fences===v0&&n.length===e.length&&n.endsWith(`
`)&&(i+=i&&!i.endsWith(`
`)?`

`:`
`);
let a=t[2]
;if(a){let e=0
,t=a.length
;for(;e<t&&(a[e]===` `||a[e]===`	`);)e++;
for(;t>e&&(a[t-1]===` `||a[t-1]===`	`);)t--;
a=a.slice(e,t).replace(this.rules.inline.anyPunctuation,`$1`)
}return{type:`code`,raw:n,lang:a,text:i}}
heading(e){let t=this.rules.block.heading.exec(e)
,n
;if(t){if(this.options.pedantic)n=t[2].trim(),this.rules.other.endingHash.test(n)&&(n=g1(n,`#`).trim());
else{if(n=_1(t[2]),this.rules.other.endingHash.test(n)){let e=g1(n,`#`)
;(!e||this.rules.other.endingSpaceTabChar.test(e))&&(n=_1(e))
}n=n.replace(this.rules.other.leadingSpaceTab,``)
}return{type:`heading`,raw:g1(t[0],`
`),depth:t[1].length,text:n,tokens:this.lexer.inline(n)}}}
hr(e){let t=this.rules.block.hr.exec(e)
;if(t)return{type:`hr`,raw:g1(t[0],`
`)}}
blockquote(e){let t=this.rules.block.blockquote.exec(e)
;if(!t)return;let n=g1(t[0],`
`).split(`
`)
,r=n.length
,i=[]
,a=[]
,{pedantic:o,gfm:s}=this.options
,c=s&&!o
,{state:l}=this.lexer
,{other:u}=this.rules
,{top:d,lineColumn:f,inBlockquote:p,lastToken:m}=l
,h=t[0].includes(`	`)
,g=h&&(f?f(e.length)>0:d&&!p)?new Map:void 0
,_=0
,v=0
,y=0
,b
,x=``
;fy(l,t[0].length),l.inBlockquote=!0,l.lineColumn=g&&(e=>g.get(_-1-e)??0);
try{for(;v<r;){let t=b?r:v
;for(;t<r&&!u.blockquoteStart.test(n[t])&&!(t>v&&c&&u.tableDelimiterRow.test(n[t]));)t++;
for(;t<r&&u.blockquoteStart.test(n[t]);)t++;
let s=n.slice(v,t)
;h&&!b&&d&&!p&&h0(s);
let S=y
,C
,w=b?.type===`list`&&!o?b.raw.length+x.length+1:-1
;for(let t=0
;t<s.length;t++){let r=s[t]
;if(r[0]===`>`||u.blockquoteStart.test(r)){let t=r.indexOf(`>`)+1
;r=r.slice(t);
let n=r[0]===` `||r[0]===`	`
;if(h){let i=f?.(e.length-S)??0
,a=(i<0?0:i)+t
;r[0]===`	`&&b?.type!==`blockquote`&&(r=Cv(r,a,u)),g?.set(_,a+Number(n))
}n&&(r=r.slice(1))
}else w>=0&&(C??=new Set).add(w),!b&&t&&u.listSetextUnderline.test(r)?r=`    `+r.trimStart():b?.type===`list`&&c&&u.tableDelimiterRow.test(r)&&(r=r.trimStart());
w>=0&&(w+=r.length+1),S+=n[v+t].length+1,_+=r.length+1,s[t]=r
}let T=s.join(`
`)
;if(b){let e=b.raw+x
,t=e+`
`+T
,o=l.lineColumn
,c
;if(l.lastToken=a.at(-1),l.top=d,C){let e=t.length
;l.lineColumn=t=>C.has(e-t)?-2:o?.(t)??0
}try{c=this[b.type](t)
}finally{l.lineColumn=o
}a.push(c);
let f=c.raw.slice(e.length).split(`
`).length-1
;if(b.type===`blockquote`){t.slice(c.raw.length)===`
`&&(f=s.length);
let e=i.pop()
;i.push(e.slice(0,Math.max(0,e.length-x.length-b.text.length))+c.text)
}for(let e=0
;e<f;e++){let t=n[v++]
;y+=t.length+1,b.type===`list`&&i.push(u.blockquoteStart.test(t)?s[e]:t)
}if(b=void 0,v===r||!u.blockquoteStart.test(n[v]))break;continue}if(v=t,y=S,i.push(T),l.top=!0,l.lastToken=m,this.lexer.blockTokens(T,a,!0),t===r)break;let E=a.length-1
;if(x=``,!o)for(;a[E]?.type===`space`;)x=a[E--].raw+x;
let D=a[E]?.type
;if(vy.has(D)||D===`list`&&!o&&!uy(a[E].items.at(-1)?.tokens))break;(D===`blockquote`||D===`list`)&&(b=a[E],a.length=E)
}}finally{l.lineColumn=f,l.top=d,l.inBlockquote=p,l.lastToken=m
}return{type:`blockquote`,raw:e.slice(0,y-1),tokens:a,text:i.join(`
`)}}
list(e){let{block:t,other:n}=this.rules
,r=t.list.exec(e)
;if(!r)return;let{state:i,inlineQueue:a}=this.lexer
,{pedantic:o,gfm:s}=this.options
,c=s&&!o
,l=i.lastToken?.type
;if(!o&&(l===`paragraph`||l===`text`||l===`def`)&&!n.listInterruptsParagraph.test(e))return;let u=e
,d=r[1].trim()
,f=d.length>1
,p={type:`list`,raw:``,ordered:f,start:f?+d.slice(0,-1):``,loose:!1,items:[]}
,m=n.listItemRegex(f?`\\d{1,9}\\`+d.slice(-1):o?`[*+-]`:`\\`+d)
,{lineColumn:h,top:g,ahead:_}=i
,v=[]
,y=!1
,b=!this.options.pedantic&&this.fences===xy.fences&&!this.options.extensions?.block?.length
,x=this.list===xy.list
;for(;e&&(r=m.exec(e))&&!t.hr.test(e);){let t=``
,a
,s
,l=!1
,u=h?.(e.length)
,d=u&&u>0?u:0
,f=e
;e=e.slice(r[0].length);
let m=wv(r[2])
,g=r[1].length
,b=o?f0(m,g):Cv(m,d+g,n)
,x=n.blankLine.test(b)
,S=x?wv(e):``
,C=x?1:b.search(n.nonSpaceChar)
;C>4&&(C=1);
let w=o?2:g+C
,T=u===0?0:d+w
;if(o?t=b.replace(n.leadingSpaceTab,``):x||(b=b.slice(C),i.top&&!i.inBlockquote&&b.includes(`	`)&&(b=oy(b,w,this.rules)),t=b),x&&n.blankLine.test(S))do e=e.slice(S.length+1),S=wv(e);
while(e&&n.blankLine.test(S));else e&&({src:e,itemContents:t,lazyRows:a,endedByRow:l,quoteLazyRows:s}=yy(e,b,x,t,w,d,T,_,h,this));
let E=f.slice(0,f.length-e.length)
;if(p.loose||(p.loose=y,y=n.doubleBlankLine.test(E)),a||s||l||c&&my(t,n)){let e=p.items.length
;v[e]=t=>{let n=p.items[e].text.length-t
;return s?.has(n)?-2:a?.has(n)?-1:T}
}p.items.push({type:`list_item`,raw:E,task:!1,loose:!1,text:t,tokens:[]})
}let S=p.items.at(-1)
;if(!S)return;if(S.raw=_1(S.raw),S.text=_1(S.text),p.raw=_1(u.slice(0,u.length-e.length)),_&&e)return p;let C=[]
,w
;for(let e=_?p.items.length-1:0
;e<p.items.length;e++){let t=p.items[e]
;i.top=!1,C.push(a.length),i.lineColumn=v[e];
try{fy(i,t.text.length),t.tokens=this.lexer.blockTokens(t.text,[])
}finally{i.lineColumn=h,i.top=g
}if(_)return p;if(b&&t.raw.includes(`	`)&&t.tokens.some(e=>e.type===`code`&&e.codeBlockStyle!==`indented`||x&&e.type===`list`)&&n.tabIndentedLine.test(t.raw)&&ny(t.tokens,t.raw.split(`
`),0,x,n),b&&g&&!i.inBlockquote&&(t.raw.includes(` 	`)||t.raw.includes(`		`))&&t.tokens.some(e=>e.type===`list`||e.type===`code`&&e.codeBlockStyle===`indented`)&&(w??=Cy(this))&&ry(t.tokens,t.raw.split(`
`),0,n),!p.loose){for(let e
 of t.tokens)if(e.type===`space`&&n.anyLine.test(e.raw)){p.loose=!0;
break}}}if(s&&function(e,t,n,r,i){let{other:a}=r
,{inlineQueue:o}=n
,s=a.listIsTask===S0
;for(let n=0
;n<e.items.length;n++){let r=e.items[n]
,c=0
;if(!i)for(;c<r.tokens.length&&(r.tokens[c].type===`space`||r.tokens[c].type===`def`);)c++;
let l=r.tokens[c]
;if(!l||l.type!==`text`&&l.type!==`paragraph`||s&&l.text.charCodeAt(0)!==rv||!a.listIsTask.test(l.text))continue;let u=a.listTaskCheckbox.exec(l.text)
;if(!u)continue;r.task=!0;
let d=0
;for(let e=0
;e<c;e++)d+=r.tokens[e].raw.length;
let f=l.raw.charCodeAt(0)
,p=f===T0||f===C0?a.leadingSpaceTab.exec(l.raw)[0].length:0
,m=d+p
;r.text=m?r.text.slice(0,m)+r.text.slice(m).replace(a.listReplaceTask,``):r.text.replace(a.listReplaceTask,``),l.raw=(p?l.raw.slice(p):l.raw).replace(a.listReplaceTask,``),l.text=l.text.replace(a.listReplaceTask,``);
for(let e=t[n]
;e<o.length;e++)if(o[e].tokens===l.tokens){o[e].src=o[e].src.replace(a.listReplaceTask,``);
break}let h={type:`checkbox`,raw:u[0]+` `,checked:u[0][1]===`x`||u[0][1]===`X`}
;r.checked=h.checked,e.loose?l.tokens?(l.raw=h.raw+l.raw,l.text=h.raw+l.text,l.tokens.unshift(h)):r.tokens.splice(c,0,{type:`paragraph`,raw:h.raw,text:h.raw,tokens:[h]}):r.tokens.splice(c,0,h)
}}(p,C,this.lexer,this.rules,o),p.loose)for(let e
 of p.items){e.loose=!0;
for(let t
 of e.tokens)t.type===`text`&&(t.type=`paragraph`)
}return p}
html(e){let t=this.rules.block.html.exec(e)
;if(!t)return;let n=this.lexer.state.lastToken?.type
;if(!this.options.pedantic&&(n===`paragraph`||n===`text`||n===`def`)&&!this.rules.other.htmlBeginRegex(4).test(e))return;let r=v1(t[0])
,i=r===t[0]?r:r+`
`
;return{type:`html`,block:!0,raw:r,pre:t[1]===`pre`||t[1]===`script`||t[1]===`style`,text:i}}
def(e){let t=this.lexer?.state.lastToken?.type
;if(!this.options.pedantic&&this.options.gfm&&(t===`paragraph`||t===`text`))return;let n=!this.options.pedantic&&this.lexer?.state.lastToken?.type===`def`?this.rules.other.leadingSpaceTab.exec(e)?.[0]??``:``
;e=e.slice(n.length);
let r=this.rules.block.def.exec(e)
,i=r?g1(r[0],`
`):``
;if(!this.options.pedantic&&i.includes(`
`)){let t=i.search(this.rules.other.defInterrupt)
,n=t<0?i:i.slice(0,t)
,a=_y(n,e,this.rules,this.options,this.lexer?.state)
,o=a<0?n.length:a
;o<i.length&&(r=this.rules.block.def.exec(e.slice(0,o)),i=r?g1(r[0],`
`):``)
}if(!r||!this.rules.other.startAngleBracket.test(r[2])&&b1(r[2],`()`)!==-1)return;let a=y1(r[1],this.options.pedantic)
,o=r[2]?r[2].replace(this.rules.other.hrefBrackets,`$1`).replace(this.rules.inline.anyPunctuation,`$1`):``
,s=r[3]
;return s&&=(s=s.slice(1,-1),!this.options.pedantic&&s.includes(`
`)&&(s=s.replace(this.rules.other.setextContinuationIndent,`
`)),_v(s,this.rules,this.options.pedantic)),{type:`def`,tag:a,raw:n+i,href:o,title:s}}
table(e){let{block:t,other:n}=this.rules
,r
;if(this.options.gfm&&!this.options.pedantic){let t=e.includes(`
`)&&n.tableHeader.exec(e)
;if(!t)return;if(!(r=gy(t,this.rules))||hy(e,this.lexer?.state)){this.lexer&&(this.lexer.state.rejectedTable=t[0]);
return}}let i=t.table.exec(e)
;if(!i||!(r??=gy(i,this.rules)))return;let[a,o]=r
,s=i[3]&&n.tableContent.test(i[3])?i[3].replace(n.tableRowBlankLine,``).split(`
`):[]
,c=o.map(e=>n.tableAlignRight.test(e)?`right`:n.tableAlignCenter.test(e)?`center`:n.tableAlignLeft.test(e)?`left`:null)
,l=(e,t)=>e.map((e,n)=>({text:e,tokens:this.lexer.inline(e),header:t,align:c[n]}))
;return{type:`table`,raw:g1(i[0],`
`),header:l(a,!0),align:c,rows:s.map(e=>l(h1(e,a.length),!1))}}
lheading(e){let{block:t,other:n}=this.rules
,{pedantic:r}=this.options
,i=this.options.gfm&&!r
,a=this.lexer?.state
,o=!r&&a?.lastToken?.type===`def`
,s=o?t.lheadingAfterDef:t.lheading
,c=e.length
,l=e
,u=0
;if(i&&s===(o?b0:y0)&&t.paragraph===x0&&e.charCodeAt(0)!==w0){let r=e.indexOf(`
`)
;if(r===-1||r+1===c||e.charCodeAt(r+1)===w0)return;let i=e.indexOf(`
`,r+1)
,s=0
;if(i===-1||i+1===c||e.charCodeAt(i+1)===w0)s=r+1;
else{if(!o&&n.lheadingStartBlocker.test(e))return;let r=a?.rejectedTable
,i=r&&e.startsWith(r)?gh(t.paragraph):t.paragraph
,l=0
;for(;l<c;){let t=i.exec(l?e.slice(l):e)
;if(!t)break;let r=l+t[0].length
,o=r+1
;if(o>=c||e.charCodeAt(o)===w0){s=r;
break}let d=e.slice(o)
;if(n.lheadingLineInterrupt.test(d)){s=o;
break}let f=n.tableHeader.exec(d)
;if(!f||n.listSetextUnderline.test(wv(d)))break;if(!hy(d,a)){gy(f,this.rules)&&(u=c-o,s=r);
break}l=o
}}if(s&&!function(e,t,n){for(;n!==-1&&n<t;){let r=n+1
,i=r+3
;for(;r<i&&e.charCodeAt(r)===T0;)r++;
let a=e.charCodeAt(r)
;if(a===nv||a===ev)return!0;if(r>=t)return!1;n=e.indexOf(`
`,r)
}return!1}(e,s,r)){u&&a&&(a.lheadingTableStop=u);
return}u&&(l=e.slice(0,s))
}let d=s.exec(l)
;if(!d){u&&a&&(a.lheadingTableStop=u);
return}let f=_y(d[1],e,this.rules,this.options,a)
;if(f>=0){a&&(a.lheadingTableStop=c-f);
return}let p=r?d[1].trim():_1(d[1]).replace(n.leadingSpaceTab,``)
;return!r&&p.includes(`
`)&&(p=p.replace(n.setextContinuationIndent,`
`)),{type:`heading`,raw:g1(d[0],`
`),depth:d[2].charAt(0)===`=`?1:2,text:p,tokens:this.lexer.inline(p)}}
paragraph(e){let{block:t,other:n}=this.rules
,r=this.lexer.state.rejectedTable
,i=(r&&e.startsWith(r)?gh(t.paragraph):t.paragraph).exec(e)
;if(!i)return;let a=i[1].endsWith(`
`)?i[1].slice(0,-1):i[1]
,o=a.indexOf(`
`)===-1&&a.charCodeAt(0)>T0?a:a.replace(n.leadingSpaceTabGlobal,``)
;return{type:`paragraph`,raw:i[0],text:o,tokens:this.lexer.inline(o)}}
text(e){let{block:t,other:n}=this.rules
,r=t.text.exec(e)
;if(!r)return;let i=this.lexer?.state
,a=this.options.gfm&&!this.options.pedantic
,o=n.textIndentedContinuation.exec(e.slice(r[0].length))?.[0]??``
,s=r[0]+o
;if(o&&a){let t=s.lastIndexOf(`
`)
,r=e.slice(t+1)
;gy(n.tableHeader.exec(r),this.rules)&&!hy(r,i)&&(s=s.slice(0,t))
}let c=s
;if(this.options.pedantic)o&&(c=r[0]+o.replace(n.codeRemoveIndent,``));
else{let e=s.charCodeAt(0)
;(e===T0||e===C0)&&(c=s.replace(n.leadingSpaceTab,``)),s.length>r[0].length&&(c=c.replace(n.setextContinuationIndent,`
`))
}return{type:`text`,raw:s,text:c,tokens:this.lexer.inline(c)}}
escape(e){if(e.charCodeAt(0)!==iv)return;let t=this.rules.inline.escape.exec(e)
;if(t)return{type:`escape`,raw:t[0],text:t[1]}}
tag(e){if(e.charCodeAt(0)!==tv)return;if(this.rules.inline.tag===sv){let t=c0(this,e)
;if(t&&!l0(t,t.src.length-e.length))return}let t=this.rules.inline.tag.exec(e)
;if(t)return!this.lexer.state.inLink&&this.rules.other.startATag.test(t[0])?this.lexer.state.inLink=!0:this.lexer.state.inLink&&this.rules.other.endATag.test(t[0])&&(this.lexer.state.inLink=!1),!this.lexer.state.inRawBlock&&this.rules.other.startPreScriptTag.test(t[0])?this.lexer.state.inRawBlock=!0:this.lexer.state.inRawBlock&&this.rules.other.endPreScriptTag.test(t[0])&&(this.lexer.state.inRawBlock=!1),{type:`html`,raw:t[0],inLink:this.lexer.state.inLink,inRawBlock:this.lexer.state.inRawBlock,block:!1,text:t[0]}}
link(e){if(this.lexer.state.linkParenPossible===!1)return;let t=e.charCodeAt(0)
;if(t!==rv&&t!==E0)return;let n=this.rules.inline.link.exec(e)
;if(!n&&this.rules.inline.link===fv&&(n=cy(e,p_,`(`,this.rules,this)),!n)return;let r=n[0].charAt(0)===`!`?2:1
;if(!this.options.pedantic&&ly(e,n[1],r,this.rules,this))return;let i=n[2]
;if(!this.options.pedantic&&this.rules.other.startAngleBracket.test(i)){if(!this.rules.other.endAngleBracket.test(i))return;let e=g1(i.slice(0,-1),`\\`)
;if((i.length-e.length)%2==0)return}else{let e=b1(n[2],`()`)
;if(e===-2)return;if(e>-1){let t=(n[0].charAt(0)===`!`?5:4)+n[1].length+e
;n[2]=n[2].slice(0,e),n[0]=n[0].slice(0,t).trim(),n[3]=``
}}let a=g1(n[0].slice(0,-1),`\\`)
;if((n[0].length-a.length)%2==0)return;let o=n[2]
,s=``
;if(this.options.pedantic){let e=this.rules.other.pedanticHrefTitle.exec(o)
;e&&(o=e[1],s=e[3])
}else s=n[3]?n[3].slice(1,-1):``;
return this.options.pedantic&&(o=o.trim()),this.rules.other.startAngleBracket.test(o)&&(o=this.options.pedantic&&!this.rules.other.endAngleBracket.test(i.trim())?o.slice(1):o.slice(1,-1)),vv(n,{href:o&&o.replace(this.rules.inline.anyPunctuation,`$1`),title:s&&_v(s,this.rules,this.options.pedantic)},n[0],this.lexer,this.rules)}
reflink(e,t){let n=e.charCodeAt(0)
;if(n!==rv&&n!==E0)return;let r=this.rules.inline.reflink.exec(e)
;if(r||(r=this.rules.inline.nolink.exec(e))&&e[r[0].length]!==`[`||this.rules.inline.reflink!==pv||(r=cy(e,m_,`[`,this.rules,this)||r),!r)return;let i=r[0].charAt(0)===`!`?2:1
;if(!this.options.pedantic&&ly(e,r[1],i,this.rules,this))return;let a=t[y1(r[2]||r[1],this.options.pedantic)]
;if(!a){let e=r[0].charAt(0)
;return this.lexer.state.inRawBlock?{type:`text`,raw:e,text:e,escaped:!0}:{type:`text`,raw:e,text:e}}return vv(r,a,r[0],this.lexer,this.rules)}
emStrong(e,t,n=``){let r=e[0]
;if(r!==`*`&&r!==`_`)return;let i=t.length-e.length
,a=a0(this,t,r)
;if(a<=i)return;let o=this.rules.inline.emStrongLDelim.exec(e)
;if(!o||!o[1]&&!o[2]&&!o[3]&&!o[4])return;let s=n===r
,c=i
;for(;!this.options.pedantic&&c>0&&t[c-1]===r;)c--;
let l=[...t.slice(Math.max(0,c-2),c)].at(-1)??``
,u=l===`*`||l===`_`||this.rules.inline.punctuation.test(l)
;(c<i||r===`*`&&l===`_`&&!this.options.pedantic)&&(n=l);
let d=c<i?u:n===`*`||n===`_`||this.rules.inline.punctuation.test(n)
;if(o[4]&&this.rules.other.unicodeAlphaNumeric.test(n))return;let f=o[1]||o[3]||``
;if(f&&n&&!d)return;let p=[...o[0]].length-1
,m
,h
,g=p
,_=0
,v=0
,y=0
,b=0
,x=0
,S=!1
,C=!1
,w=r===`*`?`_`:`*`
,T=i-c+p
,E=!this.options.pedantic&&!!l.trim()&&(!!f||r===`*`&&!u)
,D=r===`*`?this.rules.inline.emStrongRDelimAst:this.rules.inline.emStrongRDelimUnd
,ee=i+p
;if(a<ee)return;t=t.slice(-1*e.length+p);
let te=a-ee
;for(D.lastIndex=0;(o=D.exec(t))!==null&&!(o.index>te);){if(!(m=o[1]||o[2]||o[3]||o[4]||o[5]||o[6]))continue;h=[...m].length;
let n=h>g-p
,i=h<=v&&sy(y,h)
,a=!n&&!s&&!v&&!C&&x>0&&!this.options.pedantic&&!!(o[5]||o[6])&&sy(x,h)
;if(i||a){for(;b<o.index&&t[b]!==w;)b++;
b<o.index&&(i&&=S,a=!1)
}if(o[3]||o[4]){g+=h,x=h;
continue}if((!a&&(o[5]||o[6])||E&&n)&&T%3&&!((T+h)%3)){if(s&&(o[5]||o[6]))break;i?(_-=h,v-=h):(_+=h,!this.options.pedantic&&(o[5]||o[6])&&(v+=h,y=h));
continue}let c=S&&n
;if(i&&(c||g<=h)){if(c){_-=h,v-=h,S=!1;
continue}if(h!==v||D.lastIndex>te)break;v=0,_-=h,te=t.indexOf(r,D.lastIndex);
continue}if(g-=h,a&&(S=!0),i&&(C=!0),x=0,n&&(v=0),g>0)continue;h=Math.min(h,h+g+_);
let l=[...o[0]][0].length
,u=e.slice(0,p+o.index+l+h)
;if(Math.min(p,h)%2){let e=u.slice(1,-1)
;return{type:`em`,raw:u,text:e,tokens:this.lexer.inlineTokens(e)}}let d=u.slice(2,-2)
;return{type:`strong`,raw:u,text:d,tokens:this.lexer.inlineTokens(d)}}}
codespan(e){if(e.charCodeAt(0)!==av)return;let t=this.rules.inline.code===lv?function(e,t){if(E1===0)return;let n=T1.get(e)?.at(-1)?.code
;return n&&n.currentSrc===t?n:void 0}(this,e):void 0
,n=t?u0(e,0):0
;if(t?.unclosed?.has(n))return;let r=this.rules.inline.code.exec(e)
;if(!r){t&&(t.unclosed??=new Set).add(n);
return}let i=r[2].replace(this.rules.other.newLineCharGlobal,` `)
,a=this.rules.other.nonSpaceChar.test(i)
,o=this.rules.other.startingSpaceChar.test(i)&&this.rules.other.endingSpaceChar.test(i)
;return a&&o&&(i=i.slice(1,-1)),{type:`codespan`,raw:r[0],text:i}}
br(e){let t=e.charCodeAt(0)
;if(t!==T0&&t!==iv&&t!==w0)return;let n=this.rules.inline.br.exec(e)
;if(n)return{type:`br`,raw:n[0]}}
del(e,t,n=``){if(e.charCodeAt(0)!==ov)return;let r=t.length-e.length
,i=s0(this,t)
;if(i<=r)return;let a=this.rules.inline.delLDelim.exec(e)
;if(!a||a[1]&&n&&n!==`*`&&n!==`_`&&!(r>0&&t[r-1]===`_`)&&!this.rules.inline.punctuation.test(n))return;let o=[...a[0]].length-1
,s
,c
,l=o
,u=this.rules.inline.delRDelim
,d=r+o
;if(i<d)return;t=t.slice(-1*e.length+o);
let f=i-d
;for(u.lastIndex=0;(a=u.exec(t))!==null&&!(a.index>f);){if(!(s=a[1]||a[2]||a[3]||a[4]||a[5]||a[6])||(c=[...s].length)!==o)continue;if(a[3]||a[4]){l+=c;
continue}if((l-=c)>0)continue;c=Math.min(c,c+l);
let t=[...a[0]][0].length
,n=e.slice(0,o+a.index+t+c)
,r=n.slice(o,-o)
;return{type:`del`,raw:n,text:r,tokens:this.lexer.inlineTokens(r)}}}
autolink(e){if(e.charCodeAt(0)!==tv)return;let t=this.rules.inline.autolink.exec(e)
;if(!t)return;let n=t[1]
,r=t[2]===`@`?`mailto:${n}`:n
;return{type:`link`,raw:t[0],text:n,href:r,autolink:!0,tokens:[{type:`text`,raw:n,text:n}]}}
url(e){let t=this.rules.inline.url.exec(e)
;if(!t)return;let n=t[2]===`@`
,r=n?t[0]:t[0].slice(0,w1(t[0]))
,i=!t[1]&&r.includes(`\\`)?r.replace(this.rules.inline.anyPunctuation,`$1`):r
,a=i
;return n?a=`mailto:${i}`:t[1]===`www.`&&(a=`http://${i}`),{type:`link`,raw:r,text:i,href:a,autolink:!0,tokens:[{type:`text`,raw:i,text:i}]}}
inlineText(e){return wy(e,this.rules.inline.text,this.lexer.state.inRawBlock,!this.options.pedantic)}
}
,{prototype:by}=X
,xy={space:by.space,code:by.code,fences:by.fences,heading:by.heading,hr:by.hr,blockquote:by.blockquote,list:by.list,html:by.html,def:by.def,table:by.table,lheading:by.lheading,paragraph:by.paragraph,text:by.text}
,Sy={}
;function Cy(e){let{lexer:t}=e
,n=t.options?.extensions
;if(t.tokenizer!==e||n?.block?.length||n?.startBlock?.length||t.blockTokens!==Sy.blockTokens||t.inline!==Sy.inline)return!1;for(let t
 in xy){let n=t
;if(e[n]!==xy[n])return!1}return!0}
function wy(e,t,n,r=!1){let i=t.exec(e)
;if(!i)return;let a=r?function(e){let t=e.indexOf(` 
`)
;if(t===-1)return e;let n=``
,r=0
;for(;t!==-1;)(t===0||e.charCodeAt(t-1)!==T0)&&(n+=e.slice(r,t),r=t+1),t=e.indexOf(` 
`,t+2);
return r===0?e:n+e.slice(r)}(i[0]):i[0]
;return{type:`text`,raw:i[0],text:n?a:J.numericCharacterReference.test(a)?a.replace(J.numericCharacterReferenceOrAmpersand,(e,t,n)=>{let r=p1(t,n)
;return r===`&`?`&amp;`:r}):a,escaped:n}}
var Ty=9
,Ey=10
,e2=32
,t2=33
,n2=35
,r2=42
,i2=43
,a2=45
,o2=48
,s2=57
,c2=60
,l2=62
,u2=63
,d2=70
,f2=72
,p2=91
,m2=92
,h2=95
,g2=96
,_2=102
,v2=104
,y2=109
,b2=119
,x2=120
,S2=126
,C2={...c1.normal}
,w2={...c1.gfm}
,T2={...c1.pedantic}
,E2={...Y.normal}
,e4={...Y.gfm}
,t4={...Y.breaks}
,n4={...Y.pedantic}
,r4=Y.normal.blockSkip
,Z={...xy,emStrong:X.prototype.emStrong,del:X.prototype.del,escape:X.prototype.escape,tag:X.prototype.tag,link:X.prototype.link,reflink:X.prototype.reflink,codespan:X.prototype.codespan,br:X.prototype.br,autolink:X.prototype.autolink,url:X.prototype.url,inlineText:X.prototype.inlineText}
;function i4(e,t){let n=t
;for(;e[n-1]===`\\`;)n--;
return(t-n)%2!=0}
function a4(e,t,n,r,i,a,o){if(i4(e,t))return-1;let s=r===sv
,c=i===cv||i===n4.autolink
,l=!s||l0(a,t)
,u=!c||n!==`<`
;if(!l&&!u)return-1;let d=hv(e.slice(t),r,i,l,u,s,c,o)
;return d&&d[0]?t+d[0].length:-1}
function o4(e,t){return t+(e.codePointAt(t)>65535?2:1)}
function s4(e){return e===E2.reflinkSearch||e===n4.reflinkSearch}
function c4(e,t){if(s4(t))return[e[1]??``,e[2]??e[3]];let n=e[0]
,r=n.charAt(0)===`!`?2:1
;if(n.endsWith(`][]`))return[``,n.slice(r,-3)];let i=n.lastIndexOf(`[`)+1
;return[n.slice(r,Math.max(r,i-2)),n.slice(i,-1)]}
var l4=new WeakSet
;function u4(e,t,n){let r=n||xp
,i=r.tokenizer
;if(t&&e.includes(`\r`)&&(e=e.replace(J.carriageReturn,`
`)),!i&&!r.extensions&&!r.hooks?.emStrongMask){let r=new Q(n)
;return t?r.inlineTokens(e):r.lex(e)}let a=i?.lexer
,o=i?.options
,s=i?.rules
,c=new Q(n)
;l4.add(c);
try{return t?c.inlineTokens(e):c.lex(e)}finally{l4.delete(c),i&&a&&o&&s&&l4.has(a)&&(i.lexer=a,i.options=o,i.rules=s)
}}
var Q=(pp=new WeakMap,mp=new WeakMap,hp=new WeakMap,gp=new WeakMap,K=new WeakSet,class{constructor(e){li(this,K),j(this,`tokens`,void 0),j(this,`options`,void 0),j(this,`state`,void 0),j(this,`inlineQueue`,void 0),j(this,`tokenizer`,void 0),ui(this,pp,void 0),ui(this,mp,void 0),ui(this,hp,!1),ui(this,gp,0),this.tokens=[],this.tokens.links=Object.create(null),this.options=Cp(e),this.options.tokenizer=this.options.tokenizer||new X,this.tokenizer=this.options.tokenizer,this.tokenizer.options=this.options,this.tokenizer.lexer=this,this.inlineQueue=[],this.state={inLink:!1,inRawBlock:!1,linkEmitted:!1,linkParenPossible:!0,top:!0,inBlockquote:!1};
let t={other:J,block:c1.normal,inline:Y.normal}
;this.options.pedantic?(t.block=c1.pedantic,t.inline=Y.pedantic):this.options.gfm&&(t.block=c1.gfm,t.inline=this.options.breaks?Y.breaks:Y.gfm),di(pp,this,t),this.tokenizer.rules=t
}
static get rules(){return{block:c1,inline:Y}}
static lex(e,t){return u4(e,!1,t)}
static lexInline(e,t){return u4(e,!0,t)}
lex(e){e.includes(`\r`)&&(e=e.replace(J.carriageReturn,`
`));
let t=a(gp,this)
;di(gp,this,this.inlineQueue.length===0?this.tokens.length:0);
try{this.blockTokens(e,this.tokens)
}finally{di(gp,this,t)
}for(let e=0
;e<this.inlineQueue.length;e++){let t=this.inlineQueue[e]
;this.state.inRawBlock=!1,this.state.inLink=!1,this.inlineTokens(t.src,t.tokens)
}return this.inlineQueue=[],this.tokens}
blockTokens(e,t=[],n=!1){let r=i(K,this,d4).call(this)
,o=this.state.lastToken
,s=this.state.top
,c=t===this.tokens?a(gp,this):0
,l=this.options.pedantic
;l&&(e=e.replace(J.tabCharGlobal,`    `).replace(J.spaceLine,``));
let u=!1
,d=0
,f=1/0
,p
,m=-1
,h=!1
,g=this.options.gfm&&!l
,_=g&&r.paragraph===Z.paragraph
,v=r.rules.block
,y=l?T2:this.options.gfm?w2:C2
,b=v.newline===y.newline&&v.code===y.code&&v.fences===y.fences&&v.heading===y.heading&&v.hr===y.hr&&v.blockquote===y.blockquote&&v.list===y.list&&v.html===y.html&&v.def===y.def&&v.table===y.table&&v.lheading===y.lheading&&v.lheadingAfterDef===y.lheadingAfterDef&&v.text===y.text&&r.space===Z.space&&r.code===Z.code&&r.fences===Z.fences&&r.heading===Z.heading&&r.hr===Z.hr&&r.blockquote===Z.blockquote&&r.list===Z.list&&r.html===Z.html&&r.def===Z.def&&r.table===Z.table&&r.lheading===Z.lheading
;for(;e;){if(this.state.top=s,e.length<f)f=e.length;
else{i(K,this,x4).call(this,e.charCodeAt(0));
break}this.state.lastToken=t.length>c?t.at(-1):void 0;
let o
;if(this.options.extensions?.block&&(o=i(K,this,v4).call(this,this.options.extensions.block,e,t))){e=e.substring(o.raw.length),t.push(o),u=!1;
continue}let y=e.length===m
,x=y&&h
,S=!b&&!x
,C=0
,w=0
,T=0
,E
;if(b&&!x){if((w=e.charCodeAt(0))===e2){for(C=1;C<4&&e.charCodeAt(C)===e2;)C++;
T=C<4?e.charCodeAt(C):e2
}else T=w
}if((S||w===Ey||w===e2||w===Ty)&&(o=r.space(e))){e=e.substring(o.raw.length);
let n=t.length>c?t.at(-1):void 0
;o.raw.length===1&&n!==void 0?(n.raw+=o.raw,n===a(mp,this)&&di(hp,this,o.raw===`
`)):(t.push(o),u=!1);
continue}if((S||C===4||T===Ty)&&(o=r.code(e))){e=e.substring(o.raw.length);
let n=t.length>c?t.at(-1):void 0
;n?.type===`paragraph`||n?.type===`text`?(i(K,this,y4).call(this,n,o.raw,g1(o.text,`
`).replace(J.leadingSpaceTabGlobal,``),!1,y),u&&o.raw.includes(`
`)&&J.lheadingContInterrupt.test(o.raw)&&(u=!1)):(t.push(o),u=!1);
continue}if((S||!l&&C<4&&(T===g2||T===S2))&&(o=r.fences(e))||(S||C<4&&T===n2)&&(o=r.heading(e))||(S||C<4&&(T===a2||T===h2||T===r2))&&(o=r.hr(e))||(S||C<4&&T===l2)&&(o=r.blockquote(e))||(S||C<4&&(T===r2||T===i2||T===a2||T>=o2&&T<=s2))&&(o=r.list(e))||(S||(l?C===4||T===c2:C<4&&T===c2))&&(o=r.html(e))){e=e.substring(o.raw.length),t.push(o),u=!1;
continue}if((S||(l?C===4||T===p2:C<4&&T===p2||(C===4||T===Ty)&&this.state.lastToken?.type===`def`))&&(o=r.def(e))){e=e.substring(o.raw.length);
let n=t.length>c?t.at(-1):void 0
;n?.type===`paragraph`||n?.type===`text`?(i(K,this,y4).call(this,n,o.raw,o.raw.replace(J.leadingSpaceTabGlobal,``),!1,y),u&&o.raw.includes(`
`)&&J.lheadingContInterrupt.test(o.raw)&&(u=!1)):(this.tokens.links[o.tag]||(this.tokens.links[o.tag]={href:o.href,title:o.title}),t.push(o),u=!1);
continue}if(!x&&(!b||g&&(E=e.indexOf(`
`)!==-1))&&(o=r.table(e))){e=e.substring(o.raw.length),t.push(o),u=!1;
continue}if(u&&e.length<d&&(u=!1,d=0),!x&&!u&&(!b||(E??e.indexOf(`
`)!==-1))){if(o=r.lheading(e)){e=e.substring(o.raw.length),t.push(o),d=0;
continue}this.state.lheadingTableStop?(d=this.state.lheadingTableStop,this.state.lheadingTableStop=void 0):d=0
}let D=this.options.extensions?.startBlock?i(K,this,b4).call(this,e,this.options.extensions.startBlock):e
;if(this.state.top&&(o=r.paragraph(D))){let r=t.length>c?t.at(-1):void 0
;if((n||r===p&&_)&&r?.type===`paragraph`){let e=o.text
;if(x){let t=J.leadingSpaceTab.exec(o.raw)?.[0]??``
,n=J.leadingSpaceTab.exec(e)?.[0].length??0
;e=t.substring(0,t.length-n)+e
}i(K,this,y4).call(this,r,o.raw,e,!0,y),p=r
}else t.push(o),p=o;
if(n=D.length!==e.length,e=e.substring(o.raw.length),m=-1,n&&o.raw.length===D.length&&!o.raw.endsWith(`
`)&&!v.newline.test(e)){m=e.length;
let t=o.raw.lastIndexOf(`
`)+1
;h=o.raw.substring(t).replace(J.leadingSpaceTab,``)!==``||t===0&&x
}u=!1
}else if(o=r.text(e)){(e=e.substring(o.raw.length)).indexOf(`
`,1)!==-1&&!l&&b&&r.text===Z.text&&(u?J.lheadingLineInterrupt.test(o.raw)&&(u=!1):!J.lheadingStartBlocker.test(o.raw)&&!J.lheadingLineInterrupt.test(o.raw)&&(u=!0));
let n=t.length>c?t.at(-1):void 0
;n?.type===`text`?i(K,this,y4).call(this,n,o.raw,o.text,!0):t.push(o)
}else if(e){i(K,this,x4).call(this,e.charCodeAt(0));
break}}return this.state.top=s,this.state.rejectedTable=void 0,this.state.lastToken=o,t}
inline(e,t=[]){return this.inlineQueue.push({src:e,tokens:t}),t}
inlineTokens(e,t=[]){i(K,this,d4).call(this);
let n=this.state.linkParenPossible
;this.state.linkParenPossible=e.includes(`)`);
try{return i(K,this,p4).call(this,e,t)}finally{this.state.linkParenPossible=n
}}
})
;function d4(){let e=this.tokenizer
;return e.lexer!==this&&(e.lexer=this,e.options=this.options,e.rules=a(pp,this)),e}
function f4(e){if(!e.includes(`[`))return!1;let{link:t,blockSkip:n,tag:r,autolink:i,reflinkSearch:a}=this.tokenizer.rules.inline
,o=e.includes("``")?function(e,t,n,r,i){let{codeSpanBoundary:a}=J
,o
,s=new Set
,c=0
,l=``
,u=0
,d
;for(a.lastIndex=0;d=a.exec(e);){let f=d.index
,p=d[0].length
,m=d[0].charAt(0)
;if(m===`<`){let t=a4(e,f,d[0],n,r,o??={src:e,currentSrc:e},i)
;a.lastIndex=t===-1?f+1:t
}else if(m===`[`)c++;
else if(m===`]`){let e=c>0&&p>1&&t.exec(`[a`+d[0])
;a.lastIndex=f+(e&&e[0].length>2?e[0].length-2:1),c>0&&c--
}else if(d[0]==="\\`")l+=e.slice(u,f)+`\\+`,u=f+p;
else if(m==="`"){let t=s.has(p)?-1:d0(e,f+p,p)
;t===-1?(s.add(p),l+=e.slice(u,f)+`+`.repeat(p),u=f+p):(l+=e.slice(u,f+p)+e.slice(f+p,t).replaceAll("`",`+`),u=t,a.lastIndex=t+p)
}}return l+e.slice(u)}(e,t,r,i,this.options.pedantic):e
,s
,c=``
,l=0
,u
;n.lastIndex=0;
do{if(!(u=n.exec(o)))break;n.global||(n.lastIndex=u.index+u[0].length);
let a=u.index+(u[2]?u[2].length:0)
;if(e.charAt(a)===`<`){let t=a4(e,a,u[0],r,i,s??={src:e,currentSrc:e},this.options.pedantic)
;if(t===-1){n.lastIndex=a+1;
continue}n.lastIndex=t
}else if(e.charAt(a)===`[`){if(!t.test(u[0])){n.lastIndex=a+1;
continue}if(e.charAt(a-1)!==`!`||i4(e,a-1))return n.lastIndex=0,!0}else i4(e,a)&&(n.lastIndex=a);
if(n.lastIndex<=a){n.lastIndex=o4(e,a);
continue}let d=e.slice(a,n.lastIndex)
;(d.includes(`[`)||d.includes(`]`))&&(c+=e.slice(l,a)+` [] `,l=n.lastIndex)
}while(n.global);if(n.lastIndex=0,l&&(e=c+e.slice(l),b1(e,`[]`)!==-1))return!0;let d=!1
;for(a.lastIndex=0;!d&&(u=a.exec(e))&&(u[0].length<2||i4(e,u.index)||!Object.hasOwn(this.tokens.links,y1(c4(u,a)[1],this.options.pedantic))?a.lastIndex=o4(e,u.index):d=u[0].charAt(0)!==`!`,a.global););return a.lastIndex=0,d}
function p4(e,t){let n=e.includes(`*`)||e.includes(`_`)||e.includes(`~`)
,r=e.indexOf(`<`)
,a=r!==-1&&e.indexOf(`<`,r+1)!==-1?{src:e,currentSrc:e}:void 0
,o=e.includes("\\`")?{currentSrc:e}:void 0
,s=this.tokenizer
,c=s.emStrong===Z.emStrong&&s.del===Z.del
,l=c&&s.escape===Z.escape&&s.tag===Z.tag&&s.link===Z.link&&s.reflink===Z.reflink&&s.codespan===Z.codespan&&s.br===Z.br&&s.autolink===Z.autolink
,u=s.rules.inline
,d=this.options.pedantic?n4:this.options.gfm?this.options.breaks?t4:e4:E2
,f=l&&u.escape===d.escape&&u.tag===d.tag&&u.link===d.link&&u.reflink===d.reflink&&u.nolink===d.nolink&&u.emStrongLDelim===d.emStrongLDelim&&u.code===d.code&&u.br===d.br&&u.delLDelim===d.delLDelim&&u.autolink===d.autolink
,p=n||this.options.hooks?.emStrongMask||!c||u.emStrongLDelim!==d.emStrongLDelim||u.delLDelim!==d.delLDelim?i(K,this,_4).call(this,e,o!==void 0,a):e
;if(!n&&!a&&!o)return i(K,this,m4).call(this,e,p,t,!1,f);let m=n&&f&&!this.options.extensions?.inline?.length&&s.url===Z.url&&s.inlineText===Z.inlineText
;{let e=n?p:void 0
,t=a
;{let n=e===void 0?{}:e0(e)
;t&&(n.tag=t),o&&(n.code=o,E1++);
let r=T1.get(s)
;r?r.push(n):T1.set(s,[n])
}}try{return i(K,this,m4).call(this,e,p,t,m,f,a,o)}finally{n0(s)
}}
function m4(e,t,n,r,a,o,s){let c=this.tokenizer
,l=c.url===Z.url&&c.inlineText===Z.inlineText&&function(e){if(e.url===i1.url){if(e.text===i1.text)return o1;if(e.text===a1.text)return s1}}(c.rules.inline)
,u=e.length
,d=l&&e.includes(`@`)?e.matchAll(l.bare):void 0
,f=d?.next().value
,p=l&&(l.textStop.test(e)?l.text:l.plainText)
,m=!1
,h=``
,g=1/0
,_=-1
,v=0
;for(;e;){if(o&&(o.currentSrc=e),s&&(s.currentSrc=e),e.length<g)g=e.length;
else{i(K,this,x4).call(this,e.charCodeAt(0));
break}m||(h=``),m=!1;
let y
;if(this.options.extensions?.inline&&(y=i(K,this,v4).call(this,this.options.extensions.inline,e,n))){e=e.substring(y.raw.length),n.push(y);
continue}let b=e.charCodeAt(0)
;if(b===m2&&this.options.gfm&&!this.options.pedantic&&!this.state.inLink&&(!l||f)&&c.escape===Z.escape&&J.startsWithEmailEscape.test(e)){let t=u-e.length
,r
;if(l){for(;f&&f.index+f[0].length<=t;)f=d.next().value;
r=!!f&&f.index+f[1].length<=t
}else{let e=n.at(-1)
;r=t>=v&&(e?.type!==`text`&&e?.type!==`escape`||!J.emailLocalChar.test(e.raw.slice(-1)))
}if(r){if(y=c.url(e)){e=e.slice(y.raw.length),n.push(y);
continue}v=t+e.match(J.emailLocalRun)[0].length
}}if((!a||b===m2)&&(y=c.escape(e))){e=e.substring(y.raw.length),n.push(y);
continue}let x=!this.options.pedantic&&b===c2&&(!a||e.charCodeAt(1)===t2||e.charCodeAt(1)===u2)
;if(x&&(y=c.autolink(e))){e=e.slice(y.raw.length),n.push(y);
continue}if((!a||b===c2)&&(y=c.tag(e))||(!a||b===p2||b===t2)&&(y=c.link(e))){e=e.substring(y.raw.length),n.push(y);
continue}if((!a||b===p2||b===t2)&&(y=c.reflink(e,this.tokens.links))){e=e.substring(y.raw.length);
let t=n.at(-1)
;y.type===`text`&&t?.type===`text`&&!!t.escaped==!!y.escaped?(t.raw+=y.raw,t.text+=y.text):n.push(y);
continue}if(r&&(b===r2||b===h2||b===S2)){let r=t.length-e.length
,i=b===S2
,a=i?s0(c,t):a0(c,t,b===r2?`*`:`_`)
,o=0
;if(a<=r||!i&&r>=_){let n=!1
;if(b===h2&&d&&!this.state.inLink){for(;f&&f.index+f[0].length<=r;)f=d.next().value;
n=!!f&&f.index+f[1].length<=r
}if(!n){let n=1
;for(;n<e.length&&e.charCodeAt(n)===b;)n++;
if(a<=r)o=n;
else if(_=r+n,n>2){let e=o0(c,t,b===r2?`*`:`_`,r+n)
;n>e&&(o=n-e)
}}}if(o>0){let t=e.slice(0,o)
,s=n.at(-1)
;s?.type===`text`&&!!s.escaped===this.state.inRawBlock?(s.raw+=t,s.text+=t):n.push({type:`text`,raw:t,text:t,escaped:this.state.inRawBlock}),e=e.slice(o),(a<=r||b!==h2)&&(h=i?`~`:b===r2?`*`:`_`),m=!0;
continue}}if((!a||b===r2||b===h2)&&(y=c.emStrong(e,t,h))||(!a||b===g2)&&(y=c.codespan(e))||(!a||b===e2||b===m2||b===Ey)&&(y=c.br(e))||(!a||b===S2)&&(y=c.del(e,t,h))||!x&&(!a||b===c2)&&(y=c.autolink(e))){e=e.substring(y.raw.length),n.push(y);
continue}let S=1/0
,C=1/0
;if(d&&!this.state.inLink){let t=u-e.length
;for(;f&&f.index+f[0].length<=t;)f=d.next().value;
f&&(S=f.index+f[1].length-t,C=f.index+f[0].length-t)
}if(!this.state.inLink&&(!l||S<=0||(b===v2||b===f2||b===_2||b===d2||b===b2||b===y2||b===x2)&&l.urlStart.test(e))&&(y=c.url(e))){e=e.substring(y.raw.length),n.push(y);
continue}let w=this.options.extensions?.startInline?i(K,this,b4).call(this,e,this.options.extensions.startInline):e
;if(S>0&&C<w.length&&(w=w.slice(0,S)),y=p?wy(w,p,this.state.inRawBlock,!this.options.pedantic):c.inlineText(w)){if(e=e.substring(y.raw.length),y.raw.slice(-1)!==`_`){let e=y.raw
,t=e.charCodeAt(e.length-1)
;h=t>=56320&&t<=57343&&e.length>=2&&e.charCodeAt(e.length-2)>=55296&&e.charCodeAt(e.length-2)<=56319?e.slice(-2):e.slice(-1)
}m=!0;
let t=n.at(-1)
;t?.type===`text`&&!!t.escaped==!!y.escaped?(t.raw+=y.raw,t.text+=y.text):n.push(y)
}else if(e){i(K,this,x4).call(this,e.charCodeAt(0));
break}}return n}
function h4(e,t,n){let{blockSkip:r,tag:i,autolink:a}=this.tokenizer.rules.inline
,o=i===sv
,s=a===cv||a===n4.autolink
,c=!!(n&&e!==t)
,l=``
,u=0
,d
;r.lastIndex=0;
do{if(!(d=r.exec(e)))break;let f=d.index+(d[2]?d[2].length:0)
,p=d.index+d[0].length
,m=d.groups?.b
;if(m&&t[p-m.length-1]==="`")r.lastIndex=f+m.length;
else{if(e.charAt(f)===`<`){let e=!o||!n||l0(n,f)
,l=!s||!n||d[0]!==`<`||c&&(n.lastGt??=t.lastIndexOf(`>`))>f
;if(!e&&!l){r.lastIndex=f+1;
continue}let u=hv(t.slice(f),i,a,e,l,o,s,this.options.pedantic)
;if(!u){r.lastIndex=f+1;
continue}p=f+u[0].length,r.lastIndex=p
}p-f<2?r.lastIndex=o4(e,f):(l+=e.slice(u,f)+`[`+`a`.repeat(p-f-2)+`]`,u=p)
}}while(r.global);return r.lastIndex=0,l+e.slice(u)}
function g4(e,t){let{urlStart:n,urlDomain:r,notBeforeProtocol:i,notBeforeWww:a,urlEnd:o,urlEndOrDelimiter:s,urlDelimiters:c}=this.tokenizer.rules.other
,{url:l}=this.tokenizer.rules.inline
,u=``
,d=0
,f
,p=-1
,m
;for(n.lastIndex=0;m=n.exec(e);){let h=m.index
,g=m[0]===`www.`?a:i
,_
;if(h>0&&g.test(t[h-1])||((!f||f.index<h)&&(s.lastIndex=h,f=s.exec(e)),f[1]!==void 0)||(p<h&&(o.lastIndex=h,p=o.exec(t).index),f.index>=p))continue;if(l===e4.url){if(r.lastIndex=n.lastIndex,!r.test(t))continue;_=t.slice(h,p)
}else{let e=l.exec(t.slice(h,p))
;if(!e?.[0]||e[2]===`@`)continue;_=e[0]
}let v=h+w1(_)
;u+=e.slice(d,h)+e.slice(h,v).replace(c,`a`),d=v,n.lastIndex=Math.max(n.lastIndex,h+_.length)
}return u+e.slice(d)}
function _4(e,t,n){let r=e
;if(e.includes(`[`)&&function(e){if(!e)return!1;for(let t
 in e)if(Object.hasOwn(e,t))return!0;return!1}(this.tokens.links)){let t=this.tokenizer.rules.inline.reflinkSearch
,n=e=>{let r=``
,a=0
,o
;for(t.lastIndex=0;o=t.exec(e);){let s=o.index
,c=s+o[0].length
;if(o[0].length<2||i4(e,s))t.lastIndex=o4(e,s);
else{let[l,u]=c4(o,t)
,d=Object.hasOwn(this.tokens.links,y1(u,this.options.pedantic))
,f=o[0].charAt(0)===`!`
;if(d&&(f||!i(K,this,f4).call(this,l)))r+=e.slice(a,s)+`[`+`a`.repeat(o[0].length-2)+`]`,a=c;
else if(l){let i=s+(f?2:1)
;r+=e.slice(a,i)+(l.includes(`[`)&&(!s4(t)||l.includes(`]`))?n(l):l),a=i+l.length,c=a+1
}t.lastIndex=c
}if(!t.global)break}return t.lastIndex=0,r+e.slice(a)}
;r=n(e)
}let a=this.tokenizer.rules.inline
,{anyPunctuationOutsideCode:o}=a
;return t&&o===uv?r=function(e){let{backtickRunOrEscape:t}=J
,n=new Set
,r=``
,i=0
,a
;for(t.lastIndex=0;a=t.exec(e);){let o=a.index
,s=a[0].length
;if(a[1])r+=e.slice(i,o)+`+`.repeat(s),i=o+s;
else if(!n.has(s)){let a=d0(e,o+s,s)
;a===-1?n.add(s):(r+=e.slice(i,o+s)+e.slice(o+s,a).replaceAll("`",`+`),i=a,t.lastIndex=a+s)
}}return r+e.slice(i)}(r):(o!==uv||r.includes(`\\`)||r.includes("`"))&&(r=r.replace(o,(e,t,n)=>n?`+`.repeat(e.length):t?t+e.slice(t.length,-t.length).replaceAll("`",`+`)+t:e)),(a.blockSkip!==r4||r.includes(`[`)||r.includes("`")||r.includes(`<`))&&(r=i(K,this,h4).call(this,r,e,n)),this.options.gfm&&!this.options.pedantic&&!this.state.inLink&&this.tokenizer.url===Z.url&&(r.includes(`://`)||r.includes(`www.`))&&(r=i(K,this,g4).call(this,r,e)),r=this.options.hooks?.emStrongMask?.(r)??r}
function v4(e,t,n){for(let r=0
;r<e.length;r++){let i=e[r].call({lexer:this},t,n)
;if(i)return i}}
function y4(e,t,n,r=!1,i=!1){let o=e===a(mp,this)?a(hp,this):e.raw.endsWith(`
`)
;e.raw+=(o||i?``:`
`)+t,di(mp,this,e),di(hp,this,t.length>0?t.endsWith(`
`):o||!i),e.text+=(i?``:`
`)+n,r&&this.inlineQueue.pop(),this.inlineQueue.at(-1).src=e.text
}
function b4(e,t){let n=1/0
,r=e.slice(1)
;for(let e=0
;e<t.length;e++){let i=t[e].call({lexer:this},r)
;typeof i==`number`&&i>=0&&(n=Math.min(n,i))
}return n<1/0?e.slice(0,n+1):e}
function x4(e){let t=`Infinite loop on byte: `+e
;if(this.options.silent)console.error(t);
else throw Error(t)}
Sy.blockTokens=Q.prototype.blockTokens,Sy.inline=Q.prototype.inline;
var S4=class{constructor(){j(this,`parser`,void 0)
}
strong({text:e,tokens:t}){return t&&this.parser?this.parser.parseInline(t,this):e}
em({text:e,tokens:t}){return t&&this.parser?this.parser.parseInline(t,this):e}
codespan({text:e}){return e}
del({text:e,tokens:t}){return t&&this.parser?this.parser.parseInline(t,this):e}
html({text:e}){return e}
text({text:e}){return e}
link({text:e,tokens:t}){return t&&this.parser?this.parser.parseInline(t,this):e}
image({text:e,tokens:t}){return t&&this.parser?this.parser.parseInline(t,this):e}
br(){return`
`}
checkbox({raw:e}){return e}
}
,C4=S4.prototype.text
;function w4(e,t,n=!1){let r
;for(let i=0
;i<e.length;i++){let a=e[i]
,o=a
,s=a.type===`codespan`||a.type===`escape`||n&&a.type===`text`
;if(s||t&&a.type===`text`&&a.text.includes(`&`)){let e=d1(a.text,s)
;e!==a.text&&(o={...a,text:e})
}else if(a.type===`link`&&a.autolink){let e=d1(a.text,!0)
,n=a.tokens
,r=n&&(n.length===1&&n[0].type===`text`&&n[0].text===a.text?e===a.text?n:[{...n[0],text:e}]:w4(n,t,!0))
;(e!==a.text||r!==n)&&(o=r===n?{...a,text:e}:{...a,text:e,tokens:r})
}else if(`tokens`in a&&a.tokens){let e=w4(a.tokens,t,n)
;e!==a.tokens&&(o={...a,tokens:e})
}o===a?r&&r.push(a):(r||=e.slice(0,i)).push(o)
}return r||e}
var T4=class{constructor(e){j(this,`options`,void 0),j(this,`parser`,void 0),this.options=e||xp
}
space(e){return``}
code({text:e,lang:t,escaped:n}){let r=(t||``).trim().match(J.notSpaceStart)?.[0]
,i=e?`${e.replace(J.endingNewline,``)}
`:``
,a=n?i:d1(i,!0)
;return r?`<pre><code class="language-${d1(r)}">${a}</code></pre>
`:`<pre><code>${a}</code></pre>
`}
blockquote({tokens:e}){return`<blockquote>
${this.parser.parse(e)}</blockquote>
`}
html({text:e}){return e}
def(e){return``}
heading({tokens:e,depth:t}){return`<h${t}>${this.parser.parseInline(e)}</h${t}>
`}
hr(e){return`<hr>
`}
list({ordered:e,start:t,items:n}){let r=``
;for(let e=0
;e<n.length;e++)r+=this.listitem(n[e]);
let i=e?`ol`:`ul`
;return`<${i}${e&&t!==1?` start="${t}"`:``}>
${r}</${i}>
`}
listitem({tokens:e}){return`<li>${this.parser.parse(e)}</li>
`}
checkbox({checked:e}){return`<input ${e?`checked="" `:``}disabled="" type="checkbox"> `}
paragraph({tokens:e}){return`<p>${this.parser.parseInline(e)}</p>
`}
table({header:e,rows:t}){let n=``
;for(let t=0
;t<e.length;t++)n+=this.tablecell(e[t]);
let r=this.tablerow({text:n})
,i=``
;for(let e=0
;e<t.length;e++){let r=t[e]
;n=``;
for(let e=0
;e<r.length;e++)n+=this.tablecell(r[e]);
i+=this.tablerow({text:n})
}return i&&=`<tbody>${i}</tbody>`,`<table>
<thead>
${r}</thead>
${i}</table>
`}
tablerow({text:e}){return`<tr>
${e}</tr>
`}
tablecell({tokens:e,header:t,align:n}){let r=this.parser.parseInline(e)
,i=t?`th`:`td`
;return`${n?`<${i} align="${n}">`:`<${i}>`}${r}</${i}>
`}
strong({tokens:e}){return`<strong>${this.parser.parseInline(e)}</strong>`}
em({tokens:e}){return`<em>${this.parser.parseInline(e)}</em>`}
codespan({text:e}){return`<code>${d1(e,!0)}</code>`}
br(e){return`<br>`}
del({tokens:e}){return`<del>${this.parser.parseInline(e)}</del>`}
link({href:e,title:t,text:n,tokens:r,autolink:i}){let a=i?d1(n,!0):this.parser.parseInline(r)
,o=m1(e,!this.options.gfm&&!this.options.pedantic)
;return o===null?a:`<a href="${d1(o,i)}"${t?` title="${d1(t)}"`:``}>${a}</a>`}
image({href:e,title:t,text:n,tokens:r}){if(r){let{textRenderer:e}=this.parser
,t=!this.options.pedantic&&e.text===C4
,i=this.parser.options.extensions?.renderers
;if(t&&i&&Object.hasOwn(i,`text`)&&i.text){let t=Object.create(e)
;t.text=t=>t.type===`text`&&t.text.includes(`&`)?d1(t.text):e.text(t),n=this.parser.parseInline(w4(r,!1),t)
}else n=this.parser.parseInline(w4(r,t),e)
}let i=m1(e,!this.options.gfm&&!this.options.pedantic)
;if(i===null)return d1(n);let a=t?` title="${d1(t)}"`:``
;return`<img src="${d1(i)}" alt="${d1(n)}"${a}>`}
text(e){return`tokens`in e&&e.tokens?this.parser.parseInline(e.tokens):`escaped`in e&&e.escaped?e.text:d1(e.text)}
}
,E4=new WeakSet
,e3=new Set([`space`,`hr`,`heading`,`code`,`table`,`blockquote`,`list`,`checkbox`,`html`,`def`,`paragraph`,`text`])
,t3=new Set([`escape`,`html`,`link`,`image`,`checkbox`,`strong`,`em`,`codespan`,`br`,`del`,`text`])
;function n3(e,t,n){let r=(n||xp).renderer
,i=r?.parser
,a=r?.options
,o=new i3(n)
;if(!r)return t?o.parseInline(e):o.parse(e);E4.add(o);
try{return t?o.parseInline(e):o.parse(e)}finally{E4.delete(o),i&&a&&E4.has(i)&&(r.parser=i,r.options=a)
}}
function r3(e,t){let n=`Token with "`+e+`" type was not found.`
;if(t)return console.error(n),``;throw Error(n)}
var i3=class{constructor(e){j(this,`options`,void 0),j(this,`renderer`,void 0),j(this,`textRenderer`,void 0),this.options=Cp(e),this.options.renderer=this.options.renderer||new T4,this.renderer=this.options.renderer,this.renderer.options=this.options,this.renderer.parser=this,this.textRenderer=new S4,this.textRenderer.parser=this
}
static parse(e,t){return n3(e,!1,t)}
static parseInline(e,t){return n3(e,!0,t)}
parse(e){this.renderer.parser!==this&&(this.renderer.options=this.options),this.renderer.parser=this;
let t=this.options.extensions?.renderers
,n=``
;for(let r=0
;r<e.length;r++){let i=e[r]
;if(t&&Object.hasOwn(t,i.type)&&t[i.type]){let e=t[i.type].call({parser:this},i)
;if(e!==!1||!e3.has(i.type)){n+=e===!1?``:e??``;
continue}}switch(i.type){case`space`:n+=this.renderer.space(i);
break;case`hr`:n+=this.renderer.hr(i);
break;case`heading`:n+=this.renderer.heading(i);
break;case`code`:n+=this.renderer.code(i);
break;case`table`:n+=this.renderer.table(i);
break;case`blockquote`:n+=this.renderer.blockquote(i);
break;case`list`:n+=this.renderer.list(i);
break;case`checkbox`:n+=this.renderer.checkbox(i);
break;case`html`:n+=this.renderer.html(i);
break;case`def`:n+=this.renderer.def(i);
break;case`paragraph`:n+=this.renderer.paragraph(i);
break;case`text`:n+=this.renderer.text(i);
break;default:return r3(i.type,this.options.silent)}}return n}
parseInline(e,t=this.renderer){t===this.renderer&&t.parser!==this&&(t.options=this.options),t.parser=this;
let n=this.options.extensions?.renderers
,r=``
;for(let i=0
;i<e.length;i++){let a=e[i]
;if(n&&Object.hasOwn(n,a.type)&&n[a.type]){let e=n[a.type].call({parser:this},a)
;if(e!==!1||!t3.has(a.type)){r+=e===!1?``:e??``;
continue}}switch(a.type){case`escape`:r+=t.text(a);
break;case`html`:r+=t.html(a);
break;case`link`:r+=t.link(a);
break;case`image`:r+=t.image(a);
break;case`checkbox`:r+=t.checkbox(a);
break;case`strong`:r+=t.strong(a);
break;case`em`:r+=t.em(a);
break;case`codespan`:r+=t.codespan(a);
break;case`br`:r+=t.br(a);
break;case`del`:r+=t.del(a);
break;case`text`:r+=t.text(a);
break;default:return r3(a.type,this.options.silent)}}return r}
}
,a3=(_p=class{constructor(e){j(this,`options`,void 0),j(this,`block`,void 0),this.options=e||xp
}
preprocess(e){return e}
postprocess(e){return e}
processAllTokens(e){return e}
emStrongMask(e){return e}
provideLexer(e=this.block){return e?Q.lex:Q.lexInline}
provideParser(e=this.block){return e?i3.parse:i3.parseInline}
},j(_p,`passThroughHooks`,new Set([`preprocess`,`postprocess`,`processAllTokens`,`emStrongMask`])),j(_p,`passThroughHooksRespectAsync`,new Set([`preprocess`,`postprocess`,`processAllTokens`])),_p)
,o3=new Set([`options`,`parser`])
,s3=new Set([`options`,`rules`,`lexer`])
,c3=new Set([`options`,`block`])
;function l3(e,t){if(Array.isArray(t))for(let n=0
;n<t.length;n++)e.push(t[n]);
else e.push(t)
}
function u3(e){return!e||typeof e!=`object`?Object.create(null):Object.getPrototypeOf(e)===null?e:Object.defineProperties(Object.create(null),Object.getOwnPropertyDescriptors(e))}
function d3(e){return(t,n)=>{let r={...n}
,o={...this.defaults,...r}
;o.async??=this.defaults.async;
let s=i(yp,this,f3).call(this,!!o.silent,!!o.async)
;if(this.defaults.async===!0&&r.async===!1)return s(Error(`marked(): The async option was set to true by an extension. Remove async: false from the parse options object to return a Promise.`));if(typeof t>`u`||t===null)return s(Error(`marked(): input parameter is undefined or null`));if(typeof t!=`string`)return s(Error(`marked(): input parameter is of type `+Object.prototype.toString.call(t)+`, string expected`));if(o.hooks&&((o.async||a(vp,this)||o.hooks!==this.defaults.hooks)&&Object.getPrototypeOf(o.hooks)===a3.prototype&&(o.hooks=Object.assign(Object.create(a3.prototype),o.hooks)),o.hooks.options=o,o.hooks.block=e),o.async)return(async()=>{let n=o.hooks?await o.hooks.preprocess(t):t
,r=await(o.hooks?await o.hooks.provideLexer(e):e?Q.lex:Q.lexInline)(n,o)
,i=o.hooks?await o.hooks.processAllTokens(r):r
;o.walkTokens&&await Promise.all(this.walkTokensWithExtensions(i,o.walkTokens,o.extensions));
let a=await(o.hooks?await o.hooks.provideParser(e):e?i3.parse:i3.parseInline)(i,o)
;return o.hooks?await o.hooks.postprocess(a):a})().catch(s);let c=o.hooks
;try{var l
;c&&(di(vp,this,(l=a(vp,this),++l)),t=c.preprocess(t));
let n=(o.hooks?o.hooks.provideLexer(e):e?Q.lex:Q.lexInline)(t,o)
;o.hooks&&(n=o.hooks.processAllTokens(n)),o.walkTokens&&this.walkTokensWithExtensions(n,o.walkTokens,o.extensions);
let r=(o.hooks?o.hooks.provideParser(e):e?i3.parse:i3.parseInline)(n,o)
;return o.hooks&&(r=o.hooks.postprocess(r)),r}catch(e){return s(e)}finally{var u
;c&&di(vp,this,(u=a(vp,this),--u))
}}}
function f3(e,t){return n=>{let r=n instanceof Error?n:Error(String(n))
,i=`
Please report this to https://github.com/markedjs/marked.`
,a=String(r.message)
,o=a.endsWith(i)?a:a+i
;if(e){let e=`<p>An error occurred:</p><pre>`+d1(o,!0)+`</pre>`
;return t?Promise.resolve(e):e}try{r.message=o
}catch{}if(t)return Promise.reject(r);throw r}}
var p3=new(vp=new WeakMap,yp=new WeakSet,class{constructor(...e){li(this,yp),ui(this,vp,0),j(this,`defaults`,bp()),j(this,`options`,this.setOptions),j(this,`parse`,i(yp,this,d3).call(this,!0)),j(this,`parseInline`,i(yp,this,d3).call(this,!1)),j(this,`Parser`,i3),j(this,`Renderer`,T4),j(this,`TextRenderer`,S4),j(this,`Lexer`,Q),j(this,`Tokenizer`,X),j(this,`Hooks`,a3),this.use(...e)
}
walkTokens(e,t){return this.walkTokensWithExtensions(e,t,this.defaults.extensions)}
walkTokensWithExtensions(e,t,n,r=[]){for(let i
 of e)switch(l3(r,t.call(this,i)),i.type){case`table`:{let e=i
;for(let i
 of e.header)this.walkTokensWithExtensions(i.tokens,t,n,r);
for(let i
 of e.rows)for(let e
 of i)this.walkTokensWithExtensions(e.tokens,t,n,r);
break}case`list`:{let e=i
;this.walkTokensWithExtensions(e.items,t,n,r);
break}default:{let e=i
,a=n?.childTokens&&Object.hasOwn(n.childTokens,e.type)?n.childTokens[e.type]:void 0
;a?a.forEach(i=>{if(e[i]){let a=e[i].flat(1/0)
;this.walkTokensWithExtensions(a,t,n,r)
}}):e.tokens&&this.walkTokensWithExtensions(e.tokens,t,n,r)
}}return r}
use(...e){return e.forEach(e=>{let t={...e}
;if(t.async=this.defaults.async||t.async||!1,t.breaks===void 0&&delete t.breaks,t.gfm===void 0&&delete t.gfm,t.pedantic===void 0&&delete t.pedantic,t.silent===void 0&&delete t.silent,e.extensions){let n=this.defaults.extensions?{...this.defaults.extensions}:{renderers:Object.create(null),childTokens:Object.create(null)}
;this.defaults.extensions&&(n.renderers=u3(n.renderers),n.childTokens=u3(n.childTokens)),e.extensions.forEach(e=>{if(!e.name)throw Error(`extension name required`);if(`renderer`in e&&e.renderer){let t=e.renderer
,r=Object.hasOwn(n.renderers,e.name)?n.renderers[e.name]:void 0
;r?n.renderers[e.name]=function(...e){let n=t.apply(this,e)
;return n===!1&&(n=r.apply(this,e)),n}:n.renderers[e.name]=t
}if(`tokenizer`in e&&e.tokenizer){if(!e.level||e.level!==`block`&&e.level!==`inline`)throw Error(`extension level must be 'block' or 'inline'`);let t=n[e.level]
;t?t.unshift(e.tokenizer):n[e.level]=[e.tokenizer],e.start&&(e.level===`block`?n.startBlock?n.startBlock.push(e.start):n.startBlock=[e.start]:e.level===`inline`&&(n.startInline?n.startInline.push(e.start):n.startInline=[e.start]))
}`childTokens`in e&&e.childTokens&&(n.childTokens[e.name]=e.childTokens)
}),t.extensions=n
}else`extensions`in t&&delete t.extensions;
if(e.renderer){let n=this.defaults.renderer||new T4(this.defaults)
;for(let t
 in e.renderer){if(!(t in n)||t in Object.prototype)throw Error(`renderer '${t}' does not exist`);if(o3.has(t))continue;let r=t
,i=e.renderer[r]
;if(i===void 0)continue;let a=n[r]
;n[r]=(...e)=>{let t=i.apply(n,e)
;return t===!1&&(t=a.apply(n,e)),t===!1?``:t??``}
}t.renderer=n
}else`renderer`in t&&delete t.renderer;
if(e.tokenizer){let n=this.defaults.tokenizer||new X(this.defaults)
;for(let t
 in e.tokenizer){if(!(t in n)||t in Object.prototype)throw Error(`tokenizer '${t}' does not exist`);if(s3.has(t))continue;let r=t
,i=e.tokenizer[r]
;if(i===void 0)continue;let a=n[r]
;n[r]=(...e)=>{let t=i.apply(n,e)
;return t===!1&&(t=a.apply(n,e)),t}
}t.tokenizer=n
}else`tokenizer`in t&&delete t.tokenizer;
if(e.hooks){let n=this.defaults.hooks||new a3
;for(let t
 in e.hooks){if(!(t in n)||t in Object.prototype)throw Error(`hook '${t}' does not exist`);if(c3.has(t))continue;let r=t
,i=e.hooks[r]
;if(i===void 0)continue;let a=n[r]
;if(a3.passThroughHooks.has(t)){let e=a3.passThroughHooksRespectAsync.has(t)
;n[r]=function(t){let r=this&&typeof this==`object`&&this.options?this:n
;if(e&&r.options.async)return(async()=>{let e=await i.call(r,t)
;return a.call(r,e)})();let o=i.call(r,t)
;return a.call(r,o)}
}else n[r]=function(...e){let t=this&&typeof this==`object`&&this.options?this:n
;if(t.options.async)return(async()=>{let n=await i.apply(t,e)
;return n===!1&&(n=await a.apply(t,e)),n})();let r=i.apply(t,e)
;return r===!1&&(r=a.apply(t,e)),r}
}t.hooks=n
}else`hooks`in t&&delete t.hooks;
if(e.walkTokens){let n=this.defaults.walkTokens
,r=e.walkTokens
;t.walkTokens=function(e){let t=[]
;return l3(t,r.call(this,e)),n&&l3(t,n.call(this,e)),t}
}else`walkTokens`in t&&delete t.walkTokens;
this.defaults={...this.defaults,...t}
}),this}
setOptions(e){return this.defaults={...this.defaults,...e},this}
lexer(e,t){return Q.lex(e,t??this.defaults)}
parser(e,t){return i3.parse(e,t??this.defaults)}
})
;function $(e,t){return p3.parse(e,t)}
$.options=$.setOptions=function(e){return p3.setOptions(e),$.defaults=p3.defaults,Sp($.defaults),$},$.getDefaults=bp,$.defaults=xp,$.use=function(...e){return p3.use(...e),$.defaults=p3.defaults,Sp($.defaults),$},$.walkTokens=function(e,t){return p3.walkTokens(e,t)},$.parseInline=function(e,t){return p3.parseInline(e,t)},$.Parser=i3,$.parser=i3.parse,$.Renderer=T4,$.TextRenderer=S4,$.Lexer=Q,$.lexer=Q.lex,$.Tokenizer=X,$.Hooks=a3,$.parse=$,$.options,$.setOptions,$.walkTokens,$.parseInline,i3.parse,Q.lex;
var m3=`ꚠ`
,h3=`ꚡ`
,g3=/\*+(?:(?:[\p{Zs}\p{Pd}\t./_+@,()]{1,2}|%20)\*+)*/gu
,_3=4
,v3=/^(?:[.,;:!?)\]"'”»]*(?:\s|$)|[。、，）])/
,y3=/(?:^|\s)["'“«([+]?$/
,b3=/^\*{6}(?: \*{4}){2,} \*{3,6}$/
,x3=e=>e.replaceAll(`*`,`ꙮ`)
;function S3(e,t,n){if(e===`*`&&!t.trim())return e;if(b3.test(e))return`**${x3(e.slice(2,-2))}**`;let r=e.includes(`*`.repeat(_3))
,i=(t.replace(/^\s*\* /,``).match(/\*+/g)?.length??0)%2==1
,a=!y3.test(t.slice(-2))&&(!r||i)
,o=!v3.test(n)&&!(r&&/^\p{Nd}/u.test(n))
,s=a&&/^\*{1,3}(?!\*)/.exec(e)?.[0]||``
,c=o&&/(?:^|[^*])(\*{1,3})$/.exec(e.slice(s.length))?.[1]||``
,l=e.slice(s.length,e.length-c.length)
;if(!r&&(s||c)&&(l.match(/\*+/g)?.length??0)<2)return e;let u=!i&&!s&&/^[ .-]?\p{Nd}[\p{Nd} ]{2,3}\p{Nd}(\*{1,3})(?![*\p{L}\p{N}])/u.exec(n)?.[1]||``
,d=l.startsWith(u+`*`.repeat(_3))?u:``
;return s+d+x3(l.slice(d.length))+c}
function C3(e){let t=``
;for(let{0:n,index:r}
of e.matchAll(g3))t+=e.slice(t.length,r),t+=t.endsWith(`\\`)?n:S3(n,t,e.slice(r+n.length));
return t+e.slice(t.length)}
var w3=e=>e.replaceAll(`ꙮ`,`*`).replaceAll(m3,`\\`).replaceAll(h3,`_`)
,T3=1e3
,E3=16
,e6=RegExp(`^(?:https?://|www\\.)[!#-;=?-_a-~ꙮ]+`,`i`)
,t6=/^\s*# +\d+(?:\s|$)/
,n6="*_`[]()#+-.!"
,r6=()=>void 0
,i6=class extends X{constructor(...e){super(...e),this.code=r6,this.blockquote=r6,this.html=r6,this.def=r6,this.table=r6,this.lheading=r6,this.tag=r6,this.reflink=r6,this.del=r6
}
hr(e){return/^ {0,3}---/.test(e)?super.hr(e):void 0}
url(e){let t=e6.exec(e)?.[0]
;return t?{type:`link`,raw:t,href:``,text:t,tokens:[]}:void 0}
emStrong(e,t,n=``){if(n===`*`||/[a-z\d]/i.test(n)&&/^\*[^*]/.test(e))return;let[r,i]=/^\*\*([^\s*`][^\n*`]*\p{P})\*\*(?=\p{L})/u.exec(e)??[]
,a=r&&i?{type:`strong`,raw:r,text:i,tokens:this.lexer.inlineTokens(i)}:super.emStrong(e,t,n)
;return a?.raw.includes(`****`)?void 0:a}
}
,a6=e=>new Q({gfm:!0,tokenizer:new i6}).lex(e)
;function o6(e,t){if(t>E3)throw RangeError(`Markdown is nested too deeply`);let n=[]
;for(let r
 of e.flatMap(e=>c6(e,t+1))){let e=n.at(-1)
;typeof r==`string`&&typeof e==`string`?n[n.length-1]=e+r:n.push(r)
}return n}
var s6=({title:e})=>e?[` (${e})`]:[]
;function c6(e,t){switch(e.type){case`space`:return[];case`paragraph`:return[{tag:`p`,children:o6(e.tokens,t)}];case`hr`:return[{tag:`hr`,children:[]}];case`heading`:return t6.test(e.raw)?[{tag:`p`,children:[e.raw.trim()]}]:[{tag:`p`,children:e.text?[{tag:`strong`,children:o6(e.tokens,t)}]:[e.raw]}];case`strong`:case`em`:return[{tag:e.type,children:o6(e.tokens,t)}];case`codespan`:return[{tag:`code`,children:[e.text]}];case`code`:return[{tag:`pre`,children:[e.lang?.includes(` `)?`${e.lang}
${e.text}`:e.text]}];case`list`:return[u6(e,t)];case`link`:return e.href&&e.text?[{tag:`a`,href:e.href,children:o6(e.tokens,t)},...s6(e)]:[e.raw];case`image`:return[{tag:`a`,href:e.href,children:[e.text||e.href]},...s6(e)];case`text`:return e.tokens?o6(e.tokens,t):[e.raw];case`escape`:return[n6.includes(e.text)?e.text:e.raw];case`br`:return[`
`];default:return[e.raw]}}
var l6=new RegExp(String.raw`^\s*(?:[-+] +[\p{Nd}\p{Sc}]|\+ +[(${`ꙮ`}])`,`u`)
;function u6({ordered:e,items:t,raw:n},r){if(t.length===1&&!t[0]?.text||t.every(e=>l6.test(e.raw)&&(t.length===1||e.raw.trimStart().startsWith(`+`))))return{tag:`p`,children:[n]};let i=t.map(t=>({tag:`li`,children:o6(t.tokens,r),...e?{value:Number.parseInt(t.raw,10)}:{}}))
,[a,o]=i
;if(a?.value!==void 0&&a.value===o?.value)for(let e
 of i.slice(1))delete e.value;
return{tag:e?`ol`:`ul`,children:i}}
var d6=e=>typeof e==`string`||e.tag===`p`&&e.children.every(e=>typeof e==`string`)
;function f6(e){return typeof e==`string`?w3(e):{...e,children:e.children.map(f6),...e.href?{href:w3(e.href)}:{}}}
var p6=`⁠`
,m6=/^(https?:\/\/|mailto:)/
,h6=/^(\s{4}|\s*(\t|~~~|#+(\s|$)|([-+]|\d+[.)])(\s|$)))/
,g6=/^```\w*\n(.*?)\n?```$/ms
,_6=(e,t)=>n=>e.test(n.getAttribute(`style`)??``)===t&&null
,v6=new e({nodes:{doc:{content:`block+`},paragraph:{group:`block`,content:`text*`,parseDOM:[{tag:`p, div, tr, h1, h2, h3, h4`},{tag:`br`,closeParent:!0}],toDOM:()=>[`p`,0]},bullets:{group:`block`,content:`item+`,parseDOM:[{tag:`ul`}],toDOM:()=>[`ul`,0]},numbers:{group:`block`,content:`item+`,attrs:{start:{default:1}},parseDOM:[{tag:`ol`,getAttrs:e=>({start:Number(e.getAttribute(`start`)?.match(/^\d\d?$/)??1)})}],toDOM:({attrs:e})=>[`ol`,e,0]},item:{content:`paragraph`,parseDOM:[{tag:`li`}],toDOM:()=>[`li`,0]},preformatted:{group:`block`,content:`text*`,marks:``,code:!0,toDOM:()=>[`pre`,0]},picture:{group:`block`,attrs:{file:{}},draggable:!0,parseDOM:[{tag:`img[data-file]`,getAttrs:({dataset:e})=>({file:e.file})}],toDOM:({attrs:e})=>[`img`,{"data-file":e.file}]},text:{}},marks:{link:{attrs:{href:{}},inclusive:!1,parseDOM:[{tag:`a[href]`,getAttrs:e=>m6.test(e.getAttribute(`href`)??``)&&{href:e.getAttribute(`href`)}}],toDOM:({attrs:e})=>[`a`,{...e,title:e.href}]},strong:{parseDOM:[{tag:`strong, b`,getAttrs:_6(/font-weight: ?normal/,!1)},{tag:`span`,consuming:!1,getAttrs:_6(/font-weight: ?(bold|[6-9]00)/,!0)}],toDOM:()=>[`strong`]},em:{parseDOM:[{tag:`em, i`},{tag:`span`,getAttrs:_6(/font-style: ?italic/,!0)}],toDOM:()=>[`em`]},code:{parseDOM:[{tag:`code`}],toDOM:()=>[`code`]}}})
,y6=e=>/[()*]/.test(e)?`%${e.charCodeAt(0).toString(16)}`:encodeURI(e)
;function b6(e){let t=e.textContent
,n=t.trim()&&h6.test(t)?p6:``
;return e.forEach((e,r)=>{n+=function(e,t,n){let[,r=``,i=``,a=``]=/^(\s*)(.*?)(\s*)$/s.exec(e.text??``)??[]
,o=t=>e.marks.find(({type:e})=>e.name===t)
,s=o(`link`)?.attrs.href.replace(/[\s()<>*`\\]/g,y6)
,c=o(`code`)&&!i.includes("`")?`\`${i}\``:function(e,t){return e.split(/((?:https?:\/\/|www\.)[!#-;=?-Z_a-~]+)/).map((e,n,r)=>n%2?e+(/^\S/.test(r[n+1]??``)?p6:``):e.replace(/\\(?![\p{L}\p{N}\s])/gu,`$&${p6}`).replace(t?/[*`[\]]/g:/[*`]/g,`\\$&`).replace(/(^|[^\p{L}\p{N}_])(_+)/gu,(e,t,n)=>t+n.replaceAll(`_`,`\\_`))).join(``)}(i,!!(t||n||s)||i.includes(`](`))
;if(!i||!e.marks.length)return r+(i&&c)+a;let l=/(^|\s)$/.test(t+r)&&/^[\p{L}\p{N}](.*[\p{L}\p{N}])?[.,:;!?]?$/u.test(c)&&!/:\/\/|www\.|\\/.test(c)&&(/[\p{L}\p{N}]$/u.test(c)?/^[.,:;!?]*(\s|$)/:/^(\s|$)/).test(a+n)?``:p6
,u=(o(`strong`)?`**`:``)+(o(`em`)?`*`:``)
,d=u?u+l+c+l+u:c
;return r+l+(s?`[${d}](${s})`:d)+l+a}(e,t.slice(0,r),t.slice(r+e.nodeSize))
}),n.replace(/\S+/g,e=>/[*_`[\]]/.test(e)?e.replaceAll(`:\\`,`:${p6}\\`):e)}
function x6(e,t=[]){if(typeof e==`string`){let n=e.replaceAll(p6,``)
;return n?[v6.text(n,t)]:[]}let{tag:n,href:r=``,children:i}=e
,a=n===`a`?m6.test(r)&&v6.mark(`link`,{href:r}):n in v6.marks&&v6.mark(n)
,o=i.flatMap(e=>x6(e,a?a.addToSet(t):t))
;return n===`a`&&!a?[...o,v6.text(` (${r})`,t)]:o}
function S6(e){let[,t=``,n=``,r=``]=/^(\s*)(.*?)(\s*)$/s.exec(e)??[]
,i=function(e){if((e.match(/[*_`[]|(?:[-+]|\d[.)])\s/g)?.length??0)>T3)return null;let t=w3(e)===e?e.replace(/\b[A-Za-z]:\\[^\s\u2060]*|¯\\_/g,e=>e.replaceAll(`\\`,m3)).replace(/__[a-z]+__(?=\.[a-z]|\()/g,e=>e.replaceAll(`_`,h3)).split(`
`).map(C3).join(`
`):null
;if(t===null||/^[\s-]*$/.test(e))return null;try{let e=o6(a6(t),0)
;return e.every(d6)&&!/\\[*_`[\]]/.test(t)?null:e.map(f6)}catch{return null}}(/^([-+>]|\* |\d+[.)]|~~~)/.test(n)?p6+n:n)??[n.replace(/\\([()#+.!-])/g,`$1`)]
;return v6.node(`paragraph`,null,[t,...i,r].flatMap(e=>x6(e)))}
function C6(e,t,n){let[,r=``,i,a=``]=/^(.*?)!\[[^\]]*\]\(file:(\d+)\)(.*)$/.exec(t)??[]
,o=n[Number(i)-1]?.id
;if(o){r&&C6(e,r,n),e.push(v6.node(`picture`,{file:o})),a&&C6(e,a,n);
return}let[,s,c]=/^(?:[-*]|(\d{1,2})\.) (.*)$/.exec(t)??[]
;if(c===void 0)return void e.push(S6(t));let[l,u]=[v6.node(`item`,null,S6(c)),e.at(-1)]
,d=s?u&&Number(s)===u.attrs.start+u.childCount:u?.type.name===`bullets`
;u&&d?e[e.length-1]=u.copy(u.content.addToEnd(l)):e.push(v6.node(s?`numbers`:`bullets`,{start:Number(s)},l))
}
function w6(e,t){let n=[]
,r=e.split(g6)
;for(let[e,i]
of r.entries())if(e%2)n.push(v6.node(`preformatted`,null,i?v6.text(i):[]));
else for(let a
 of i.split(`
`).slice(e&&1,e<r.length-1?-1:void 0))C6(n,a,t);
return/picture|preformatted/.test(n.at(-1)?.type.name??``)&&n.push(v6.node(`paragraph`)),v6.node(`doc`,null,n)}
var{nodes:T6,marks:E6}=v6
,eb=/^https?:\/\/\S+$/
,tb=({selection:{$from:e}})=>e.depth>1?e.node(1).type.name:``
,nb=ra(function(e,t){return function(t,n){let{$from:r,$to:i,node:a}=t.selection
;if(a&&a.isBlock||r.depth<2||!r.sameParent(i))return!1;let o=r.node(-1)
;if(!vo(e,o.type))return!1;if(r.parent.content.size==0&&r.node(-1).childCount==r.indexAfter(-1)){if(r.depth==3||!vo(e,r.node(-3).type)||r.index(-2)!=r.node(-2).childCount-1)return!1;if(n){let e=d.empty
,i=r.index(-1)?1:r.index(-2)?2:3
;for(let t=r.depth-i
;t>=r.depth-3;t--)e=d.from(r.node(t).copy(e));
let a=r.indexAfter(-1)<r.node(-2).childCount?1:r.indexAfter(-2)<r.node(-3).childCount?2:3
;e=e.append(d.from(r.node(-3).type.createAndFill()));
let o=r.before(r.depth-(i-1))
,s=t.tr.replace(o,r.after(-a),new _(e,4-i,0))
,c=-1
;s.doc.nodesBetween(o,s.doc.content.size,(e,t)=>{if(c>-1)return!1;e.isTextblock&&e.content.size==0&&(c=t+1)
}),c>-1&&s.setSelection(P.near(s.doc.resolve(c))),n(s.scrollIntoView())
}return!0}let s=i.pos==r.end()?o.contentMatchAt(0).defaultType:null
,c=t.tr.delete(r.pos,i.pos)
,l=s?[null,s?{type:s}:null]:void 0
;return xn(c.doc,r.pos,2,l)?(n&&n(c.split(r.pos,2,l).scrollIntoView()),!0):!1}}(T6.item),oa.Enter)
,rb=[function(e={}){return e={depth:e.depth||100,newGroupDelay:e.newGroupDelay||500},new oi({key:Sa,state:{init(){return new ma(fa.empty,fa.empty,null,0,-1,!1)},apply(t,n,r){return function(e,t,n,r){let i=n.getMeta(Sa)
,a
;if(i)return i.historyState;n.getMeta(Ca)&&(e=new ma(e.done,e.undone,null,0,-1,e.selectionMoved));
let o=n.getMeta(`appendedTransaction`)
;if(n.steps.length==0)return e.selectionMoved||!n.selectionSet?e:new ma(e.done,e.undone,e.prevRanges,e.prevTime,e.prevComposition,!0);if(o&&o.getMeta(Sa))return o.getMeta(Sa).redo?new ma(e.done.addTransform(n,void 0,r,ba(t)),e.undone,ga(n.mapping.maps),e.prevTime,e.prevComposition,e.selectionMoved):new ma(e.done,e.undone.addTransform(n,void 0,r,ba(t)),null,e.prevTime,e.prevComposition,e.selectionMoved);if(n.getMeta(`addToHistory`)!==!1&&!(o&&o.getMeta(`addToHistory`)===!1)){let i=n.getMeta(`composition`)
,a=e.prevTime==0||!o&&e.prevComposition!=i&&(e.prevTime<(n.time||0)-r.newGroupDelay||!function(e,t){if(!t)return!1;if(!e.docChanged)return!0;let n=!1
;return e.mapping.maps[0].forEach((e,r)=>{for(let i=0
;i<t.length;i+=2)e<=t[i+1]&&r>=t[i]&&(n=!0)
}),n}(n,e.prevRanges))
,s=o?_a(e.prevRanges,n.mapping):ga(n.mapping.maps)
;return new ma(e.done.addTransform(n,a?t.selection.getBookmark():void 0,r,ba(t)),fa.empty,s,n.time,i??e.prevComposition,!1)}return(a=n.getMeta(`rebased`))?new ma(e.done.rebased(n,a),e.undone.rebased(n,a),_a(e.prevRanges,n.mapping),e.prevTime,e.prevComposition,e.selectionMoved):new ma(e.done.addMaps(n.mapping.maps),e.undone.addMaps(n.mapping.maps),_a(e.prevRanges,n.mapping),e.prevTime,e.prevComposition,e.selectionMoved)}(n,r,t,e)}},config:e,props:{handleDOMEvents:{beforeinput(e,t){let n=t.inputType
,r=n==`historyUndo`?Ta:n==`historyRedo`?Ea:null
;return!r||!e.editable?!1:(t.preventDefault(),r(e.state,e.dispatch))}}}})}(),function({rules:e}){let t=new oi({state:{init(){return null},apply(e,t){return e.getMeta(this)||(e.selectionSet||e.docChanged?null:t)}},props:{handleTextInput(n,r,i,a){return to(n,r,i,a,e,t)},handleDOMEvents:{compositionend:n=>{setTimeout(()=>{let{$cursor:r}=n.state.selection
;r&&to(n,r.pos,r.pos,``,e,t)
})
}}},isInputRules:!0})
;return t}({rules:[ro(/^[-*] $/,T6.bullets),ro(/^1\. $/,T6.numbers,void 0,()=>!1)]}),ho({"Mod-b":na(E6.strong),"Mod-i":na(E6.em),"Mod-z":Ta,"Mod-y":Ea,"Shift-Mod-z":Ea,Enter:nb,"Shift-Enter":nb,Backspace:ra(no,(e,t)=>e.selection.empty&&e.selection.$from.parentOffset===0&&yo(T6.item)(e,t))}),ho(oa)]
,ib=e=>e.replace(/(<\/(?:p|div)>\s*)?<\/t[dh]>\s*(?=<t[dh][\s>])/gi,(e,t)=>t?e:` | ${e}`)
,ab=e=>!!e?.files.length&&!e.types.includes(`text/plain`)
,ob=class{constructor(e,t,n){this.options=n;
let r=w6(t,n.files())
;this.view=new sp({mount:e},{state:ii.create({doc:r,selection:P.atEnd(r),plugins:rb}),dispatchTransaction:e=>this.apply(e),clipboardTextParser:(e,t)=>new _(d.from(e.split(/\r\n?|\n/).map(e=>T6.paragraph.create(null,e?v6.text(e,t.marks()):null))),1,1),transformPastedHTML:ib,clipboardTextSerializer:({content:e})=>e.textBetween(0,e.size,`
`),handlePaste:({state:e},{clipboardData:t})=>{let n=t?.getData(`text/plain`).trim()??``
,r=!e.selection.empty&&eb.test(n)&&!eb.test(this.selectedText)
;return r&&this.setLink(n),r},nodeViews:{picture:({attrs:e})=>{let t=document.createElement(`img`)
;return n.loadPicture(e.file,t),{dom:t}}},handleDOMEvents:{keydown:(e,t)=>(n.onKey(t),t.defaultPrevented||t.key===`Escape`||t.altKey&&/^Arrow(Up|Down)$/.test(t.key)),paste:(e,{clipboardData:t})=>ab(t),drop:(e,{dataTransfer:t})=>ab(t),focus:e=>void(getSelection()?.isCollapsed&&e.focus())}})
}
get markdown(){return function(e,t){return e.children.flatMap(e=>{let{name:n}=e.type
;if(n===`paragraph`)return b6(e);if(n===`preformatted`)return`\`\`\`
${e.textContent}
\`\`\``;let r=t.findIndex(({id:t})=>t===e.attrs.file)
;return n===`picture`?r<0?[]:`![${t[r]?.name.replace(/[[\]\\]/g,``)}](file:${r+1})`:e.children.map((t,r)=>`${n===`bullets`?`-`:`${e.attrs.start+r}.`} ${b6(t.child(0))}`)}).join(`
`)}(this.view.state.doc,this.options.files())}
get link(){let{$from:e,empty:t}=this.view.state.selection
;return E6.link.isInSet((t?e.marks():e.nodeAfter?.marks)??[])?.attrs.href??``}
get selectedText(){let{doc:e,selection:t}=this.view.state
;return e.textBetween(t.from,t.to)}
show(e){let{tr:t}=this.view.state
;t.replaceWith(0,t.doc.content.size,w6(e,this.options.files()).content),this.apply(xa(t.setSelection(P.atEnd(t.doc)).setStoredMarks([])),!1)
}
has(e){let{state:t}=this.view
;if(e===`bullets`||e===`numbers`)return tb(t)===e;let{from:n,to:r,empty:i,$from:a}=t.selection
;return i?!!E6[e].isInSet(t.storedMarks??a.marks()):t.doc.rangeHasMark(n,r,E6[e])}
toggle(e){let t=e=>e(this.view.state,this.view.dispatch)
;if(this.view.focus(),e===`strong`||e===`em`)return void t(na(E6[e]));let n=this.has(e)
;t(yo(T6.item)),n||t(go(T6[e]))
}
setLink(e){let{tr:t,selection:n}=this.view.state
,{$from:r,empty:i}=n
,a=i&&this.link?r.parent.childBefore(r.parentOffset):void 0
,o=a?r.start()+a.offset:n.from
;i&&!a&&t.insertText(e.replace(/^mailto:/,``));
let s=a?.node?o+a.node.nodeSize:t.selection.to
;this.apply(e?t.addMark(o,s,E6.link.create({href:e})):t.removeMark(o,s,E6.link)),this.view.focus()
}
insertPicture(e){let t=xa(this.view.state.tr).replaceSelectionWith(T6.picture.create({file:e}))
;t.doc.lastChild?.type===T6.picture&&(t.insert(t.doc.content.size,T6.paragraph.create()),t.setSelection(P.atEnd(t.doc))),this.apply(t.scrollIntoView())
}
apply(e,t=!0){let{view:n,options:r}=this
;e.docChanged&&t&&!n.editable||(n.updateState(n.state.apply(e)),n.state.doc.children.some(({attrs:e})=>(e=>!!e&&!r.files().some(({id:t})=>t===e))(e.file))?this.show(this.markdown):r.onChange(this.markdown,t&&e.docChanged))
}
}
;export{ob as Editor};